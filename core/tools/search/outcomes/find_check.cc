#include "search/outcomes/find_check.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "sim/world_lookups.h"
#include "trace/result/result_comparison.h"

namespace orrery::outcomes {
namespace {

using result::ClientResult;
using result::ResultChange;

bool is_failed_expect(const scenario::UserLine& line) {
  return line.kind == scenario::UserLine::Kind::Check && !line.error.empty();
}

bool has_name(const script::Expression& condition, const std::string& name) {
  return std::ranges::any_of(condition.nodes, [&](const script::ExpressionNode& node) {
    const auto* literal = get_if<script::Literal>(&node.what);
    return literal != nullptr && literal->is_word && literal->value == script::Value(name);
  });
}

// A condition is about the watches and programs that it names, and about the last call of a client that it names.
std::vector<bool> lines_of_condition(const script::Expression& condition, const FaultTrial& trial) {
  std::vector<bool> out(trial.results.size());
  std::vector<std::uint32_t> clients;
  for (std::size_t i = out.size(); i-- > 0;) {
    const result::StartedWork& work = trial.results[i].client.work;
    if (!work.name.empty()) {
      out[i] = has_name(condition, work.name);
    } else if (work.client != 0 && std::ranges::count(clients, work.client) == 0) {
      clients.push_back(work.client);
      out[i] = has_name(condition, text("c{}", work.client));
    }
  }
  return out;
}

// For each line, whether its result is the symptom itself.
std::vector<bool> lines_of_symptom(const Goal& goal, const FaultTrial& trial) {
  if (goal.kind == Goal::Kind::Condition) return lines_of_condition(goal.condition, trial);
  // These show in several lines at once. Of any other symptom, a second case is another result.
  const bool is_shared = goal.kind == Goal::Kind::LostLease || goal.kind == Goal::Kind::TwoHolders;
  std::vector<bool> out(trial.results.size());
  for (std::size_t i = 0; i < out.size(); ++i) {
    const ClientResult& got = trial.results[i].client;
    // The checks say which results matter to the user.
    if (goal.kind == Goal::Kind::FailedCheck) {
      out[i] = true;
      continue;
    }
    if (goal.kind == Goal::Kind::BrokenGuarantee) {
      out[i] = got.kind >= ClientResult::Kind::Stale;
      continue;
    }
    out[i] = shows_goal(goal, trial.lines[i], got);
    if (out[i] && !is_shared) break;
  }
  return out;
}

void add_serving_members(const result::StartedWork& work, const sim::World& world,
                         std::vector<std::uint32_t>& out) {
  const client::Client* client = sim::find_client(world, work.client);
  if (client == nullptr) return;
  if (work.kind == result::StartedWork::Kind::Call) {
    if (const client::Call* call = client->calls().find(work.call)) out.push_back(call->via);
    return;
  }
  if (const client::Watch* watch = client->find_watch(work.name)) out.push_back(watch->via);
  for (const auto& [number, call] : client->calls()) {
    const client::Program* program = client->programs().find(call.program);
    if (program != nullptr && program->name == work.name) out.push_back(call.via);
  }
}

// Sets the mechanisms and the harmed line, which both depend on whose results the faults have changed or delayed.
void note_harm(Find& find, const FaultTrial& control) {
  std::vector<std::size_t> harmed;
  std::vector<std::size_t> all;
  for (std::size_t i = 0; i < control.results.size(); ++i) {
    if (control.lines[i].kind != scenario::UserLine::Kind::Request) continue;
    all.push_back(i);
    if (compare(control.results[i], find.trial.results[i]) != ResultChange::Same)
      harmed.push_back(i);
  }
  std::vector<std::uint32_t> serving;
  for (const std::size_t i : harmed.empty() ? all : harmed)
    add_serving_members(control.results[i].client.work, *control.world, serving);
  for (PlacedFault& one : find.faults)
    one.mechanism = mechanism_of(one.fault, one.moment.leader, serving);
  const std::size_t struck = find.faults.back().command.line;
  const auto next = std::ranges::lower_bound(harmed, struck);
  find.harmed_line = next == harmed.end() ? struck : *next;
  if (!harmed.empty()) find.subject = next == harmed.end() ? harmed.back() : *next;
}

std::optional<std::size_t> first_line_with(const Goal& goal, const FaultTrial& trial) {
  for (std::size_t i = 0; i < trial.results.size(); ++i) {
    const ClientResult& got = trial.results[i].client;
    const bool breaks_guarantee =
        goal.kind == Goal::Kind::BrokenGuarantee && got.kind >= ClientResult::Kind::Stale;
    if (breaks_guarantee || shows_goal(goal, trial.lines[i], got)) return i;
  }
  return std::nullopt;
}

}  // namespace

std::vector<ChangedResult> other_changes(const UserReport& report, const FaultTrial& trial,
                                         const FaultTrial& control) {
  std::vector<ChangedResult> out;
  const std::vector<bool> is_symptom =
      report.uses_expects ? std::vector<bool>() : lines_of_symptom(*report.goal, trial);
  for (std::size_t i = 0; i < trial.results.size(); ++i) {
    const scenario::UserLine& line = trial.lines[i];
    if (report.uses_expects) {
      if (is_failed_expect(line)) out.push_back({i, line.text, "fails", "holds"});
    } else if (line.kind != scenario::UserLine::Kind::Check && !is_symptom[i] &&
               compare(control.results[i], trial.results[i]) == ResultChange::Different) {
      out.push_back({i, line.text, trial.results[i].text, control.results[i].text});
    }
  }
  return out;
}

FindCheck::FindCheck(const Baseline& baseline, UserReport report)
    : baseline_(&baseline), report_(std::move(report)) {
  // A condition and an `expect` are tested where they stand, so a later wait could not change them.
  if (!report_.goal || report_.goal->kind == Goal::Kind::Condition) end_.waits = AddedWaits();
  // If the goal needs no fault, then the `expect` lines are all that a fault could explain.
  end_.is_at_failed_expect =
      report_.uses_expects &&
      (!report_.goal ||
       !evidence_of(*report_.goal, baseline.unchanged(), baseline.lines()).empty());
}

std::string FindCheck::evidence_in(const FaultTrial& trial) const {
  if (trial.results.empty()) return {};
  // The script of a failed check is meant to stop there.
  const bool stops_at_goal =
      report_.goal && report_.goal->kind == Goal::Kind::FailedCheck && first_failed_check(trial);
  if (!trial.is_playable && !stops_at_goal) return {};
  if (end_.is_at_failed_expect && std::ranges::any_of(trial.lines, is_failed_expect)) return {};
  return report_.goal ? evidence_of(*report_.goal, trial, trial.lines) : "every `expect` holds";
}

const FaultTrial* FindCheck::control(const AddedWaits& waits,
                                     const ProgressCallback& progress) const {
  if (const auto known = controls_.find(waits); known != controls_.end()) return &known->second;
  FaultTrial played = baseline_->try_with({}, {.waits = waits}, progress);
  if (played.results.empty()) return nullptr;
  return &controls_.emplace(waits, std::move(played)).first->second;
}

bool FindCheck::control_lacks_symptom(const FaultTrial& trial,
                                      const ProgressCallback& progress) const {
  const auto lacks_it = [&](const AddedWaits& waits) {
    const FaultTrial* played = control(waits, progress);
    return played != nullptr && played->is_playable && evidence_in(*played).empty();
  };
  if (!lacks_it(trial.tail)) return false;
  if (trial.tail.empty() || !report_.goal || report_.goal->kind != Goal::Kind::LostLease)
    return true;
  // A fault also makes the lines themselves take longer. A lease that would have run out by then is no find either.
  const Nanos longer = trial.world->now() - baseline_->player().world().now().value();
  return longer <= Nanos(0) || lacks_it({wait_for(longer)});
}

std::optional<Find> FindCheck::find_without_fault(const ProgressCallback& progress) const {
  const FaultTrial* trial = end_.waits ? control({}, progress) : &baseline_->unchanged();
  std::string evidence = trial == nullptr ? "" : evidence_in(*trial);
  if (evidence.empty()) return std::nullopt;
  return Find{.waits = trial->tail, .evidence = std::move(evidence), .trial = *trial};
}

std::optional<Find> FindCheck::judge(Find find, FaultTrial trial,
                                     const ProgressCallback& progress) const {
  if (evidence_in(trial).empty()) return std::nullopt;
  if (!control_lacks_symptom(trial, progress)) {
    if (trial.tail.empty()) return std::nullopt;
    // The wait brings the symptom about by itself, but the fault may do so sooner.
    FaultTrial sooner = baseline_->try_with(find.commands(), {.waits = AddedWaits()}, progress);
    return judge(std::move(find), std::move(sooner), progress);
  }
  const FaultTrial& without = controls_.at(trial.tail);
  find.waits = trial.tail;
  find.evidence = evidence_in(trial);
  find.changes = other_changes(report_, trial, without);
  find.trial = std::move(trial);
  find.control = without.world;
  note_harm(find, without);
  if (const auto line = report_.goal ? first_line_with(*report_.goal, find.trial) : std::nullopt) {
    find.subject = line;
  } else if (!find.trial.broken.empty()) {
    find.subject.reset();  // the violation is the news, and not what the faults did on the way
  }
  return find;
}

std::optional<Find> FindCheck::play_and_judge(std::vector<PlacedFault> faults,
                                              const ProgressCallback& progress) const {
  Find find{.faults = std::move(faults)};
  const std::vector<AddedCommand> commands = find.commands();
  FaultTrial trial = baseline_->try_with(commands, end_, progress);
  // Its tail is then not quite what it has played.
  if (trial.state == FaultTrial::State::Stuck && !evidence_in(trial).empty())
    trial = baseline_->try_with(commands, {.waits = trial.tail}, progress);
  return judge(std::move(find), std::move(trial), progress);
}

}  // namespace orrery::outcomes
