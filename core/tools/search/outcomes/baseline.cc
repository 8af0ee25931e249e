#include "search/outcomes/baseline.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "script/console/syntax/parser.h"
#include "script/language/expression/evaluate.h"
#include "script/language/text/duration.h"
#include "sim/invariants/quiescence_check.h"

namespace orrery::outcomes {
namespace {

using scenario::UserLine;
using TrialState = FaultTrial::State;

// Beyond twice the baseline's length. That is several minutes of an idle cluster.
constexpr std::size_t kSpareSteps = 40'000;
// For the waits at the end, which must outlast the longest fault in a cluster of five.
constexpr std::size_t kStepsOfWaits = 150'000;
// After a fault's end, for the next heartbeat and the next commit of the backend.
constexpr Nanos kAfterFault = millis(200);

std::vector<script::FiredFault> fired_in(const scenario::LinePlayer& player) {
  return player.run().conditions().fired(player.run().timeline(), SIZE_MAX);
}

bool has_struck(const UserLine& fault, const std::vector<script::FiredFault>& fired) {
  if (fault.kind != UserLine::Kind::WaitingFault) return fault.end > fault.begin;
  const script::FiredFault* struck = fault_of(fault, fired);
  return struck != nullptr && struck->actions > 0;
}

UserLine fault_line(const AddedCommand& added) {
  const script::CommandRow* row = script::row_of({.file = "", .number = 1, .text = added.text});
  const bool waits = row != nullptr && row->is(script::Trait::Defers);
  return {.text = added.text, .kind = waits ? UserLine::Kind::WaitingFault : UserLine::Kind::Fault};
}

}  // namespace

std::string wait_for(Nanos time) {
  const std::int64_t tenth = millis(100).value();
  return "run " + script::duration_text(Nanos((time.value() / tenth + 1) * tenth));
}

Result<Baseline> Baseline::play(const sim::WorldConfig& config, scenario::UserLines lines,
                                script::Expression condition, const ProgressCallback& progress) {
  Baseline out;
  out.config_ = config;
  out.lines_ = std::move(lines);
  out.condition_ = std::move(condition);
  scenario::LinePlayer player(config, scenario::LinePlayer::Use::Trial);
  player.stop_after(kLongestScenario);
  out.checkpoints_.reserve(out.lines_.size());
  out.checkpoints_.push_back(player);
  const auto stopped = [] { return fail(Errc::Budget, "stopped before any fault was tried"); };
  for (std::size_t i = 1; i < out.lines_.size(); ++i) {
    if (progress.lasts(0, 0) && player.play(out.lines_[i], progress)) {
      // Some terms replay the run so far. A checkpoint keeps that work for the trials that start from it.
      if (!out.condition_.empty())
        (void)script::holds(out.condition_, player.run().terms(out.condition_));
      out.checkpoints_.push_back(player);
      continue;
    }
    if (player.position() <= kLongestScenario) return stopped();
    return fail(Errc::LimitExceeded,
                text("the scenario passes {} steps in line {}, which is too long to try faults "
                     "in; shorten its waits or repetitions",
                     kLongestScenario, i + 1));
  }
  FaultTrial unchanged = out.conclude(player, out.lines_, {}, progress);
  out.settles_ = unchanged.state == TrialState::Done;
  out.is_judged_ = result::RunWitness::can_judge_run(player.world());
  if (unchanged.state == TrialState::Stuck) {
    player = out.player();
    unchanged = out.conclude(player, out.lines_, {}, progress);
  }
  if (unchanged.state == TrialState::Stopped) return stopped();
  out.unchanged_ = std::move(unchanged);
  return out;
}

std::size_t Baseline::first_request() const {
  const auto found = std::ranges::find(lines_, UserLine::Kind::Request, &UserLine::kind);
  return static_cast<std::size_t>(found - lines_.begin());
}

const std::vector<FaultMoment>& Baseline::moments(std::size_t line,
                                                  const ProgressCallback& progress) const {
  static const std::vector<FaultMoment> unknown;
  const auto known = moments_.find(line);
  if (known != moments_.end()) return known->second;
  auto found = moments_of(lines_, line, player().run(), progress);
  if (!found) return unknown;
  return moments_[line] = *std::move(found);
}

bool Baseline::play_waits(scenario::LinePlayer& player, const TrialEnd& end, FaultTrial& out,
                          const ProgressCallback& progress) const {
  player.stop_after(player.position() + kStepsOfWaits);
  const auto play = [&](const std::string& wait) {
    UserLine line{.text = wait, .kind = UserLine::Kind::Wait};
    const Nanos began = player.world().now();
    const bool has_ended = player.play(line, progress) && line.error.empty();
    // A script would stop at a `settle` that fails, so it waits as long in its place.
    if (line.end > line.begin)
      out.tail.push_back(has_ended ? wait : wait_for(player.world().now() - began.value()));
    return has_ended;
  };
  if (end.waits) return out.is_playable = out.is_playable && std::ranges::all_of(*end.waits, play);
  const script::FaultEndings& endings = player.run().conditions().endings();
  if (endings.has_faults() &&
      !play(wait_for(endings.last() + kAfterFault.value() - player.world().now().value())))
    return false;
  return (!settles_ || play("settle")) &&
         (!is_judged_ || result::RunWitness::can_judge_run(player.world()));
}

FaultTrial Baseline::conclude(scenario::LinePlayer& player, scenario::UserLines lines,
                              const TrialEnd& end, const ProgressCallback& progress) const {
  FaultTrial out;
  bool has_sent_all = true;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (lines[i].error.empty() || !lines_[i].error.empty()) continue;
    if (lines[i].kind == UserLine::Kind::Request) has_sent_all = false;
    if (lines[i].end > lines[i].begin) out.is_playable = false;
  }
  // A fault that keeps a request from being sent, such as a put whose lease was never granted, makes another scenario.
  out.meets_condition = has_sent_all && !condition_.empty() &&
                        script::holds(condition_, player.run().terms(condition_)).value_or(false);
  if (!play_waits(player, end, out, progress)) out.state = TrialState::Stuck;
  const sim::Timeline& timeline = player.run().timeline();
  const scenario::WitnessedRun seen{
      player.world(), player.witness(), fired_in(player),
      player.run().monitor().violations_on(timeline, timeline.branch())};
  out.results.reserve(lines.size());
  for (const UserLine& line : lines) {
    if (!progress.lasts(0, 0)) return {.state = TrialState::Stopped};
    out.results.push_back(result_of(line, seen));
  }
  for (Violation& one : player.witness().violations(player.world())) {
    if (std::ranges::count(unchanged_.broken, one.invariant, &Violation::invariant) == 0)
      out.broken.push_back(std::move(one));
  }
  out.lines = std::move(lines);
  out.world = player.world();
  return out;
}

FaultTrial Baseline::try_at(const FaultMoment& moment, const AddedFault& fault, const TrialEnd& end,
                            const ProgressCallback& progress) const {
  AddedCommand added{moment.line, command_of(fault, moment.revision)};
  // The step is the same as the event's, and needs no counting.
  if (moment.event || moment.is_idle) {
    while (lines_[added.line].end < moment.position) ++added.line;
    added.text = text("when steps >= {} {}", moment.position, added.text);
  }
  return try_with({&added, 1}, end, progress);
}

FaultTrial Baseline::try_with(std::span<const AddedCommand> added, const TrialEnd& end,
                              const ProgressCallback& progress) const {
  const std::size_t first = added.empty() ? lines_.size() : added.front().line;
  scenario::LinePlayer player = checkpoints_.at(first - 1);
  const std::size_t began = player.position();
  const auto ended = [&](FaultTrial trial) {
    if (!progress.lasts(0, 0)) trial = {.state = TrialState::Stopped};
    trial.steps = player.position() - began;
    return trial;
  };
  player.stop_after(2 * this->player().position() + kSpareSteps);
  scenario::UserLines lines = lines_;
  scenario::UserLines faults;
  for (std::size_t i = first; i <= lines.size(); ++i) {
    while (faults.size() < added.size() && added[faults.size()].line == i) {
      UserLine& fault = faults.emplace_back(fault_line(added[faults.size()]));
      player.play(fault, progress);
      if (fault.kind == UserLine::Kind::Fault && !has_struck(fault, {}))
        return ended({.state = TrialState::NotPossible});
    }
    if (i == lines.size()) break;
    if (!player.play(lines[i], progress)) return ended({.state = TrialState::Stuck});
    if (end.is_at_failed_expect && lines[i].kind == UserLine::Kind::Check &&
        !lines[i].error.empty())
      return ended({.state = TrialState::Contradicted});
  }
  const std::vector<script::FiredFault> fired = fired_in(player);
  if (!std::ranges::all_of(faults, [&](const UserLine& one) { return has_struck(one, fired); }))
    return ended({.state = TrialState::NotPossible});
  return ended(conclude(player, std::move(lines), end, progress));
}

scenario::UserLines Baseline::lines_with(std::span<const AddedCommand> added,
                                         const AddedWaits& waits) const {
  scenario::UserLines out = lines_;
  for (std::size_t i = 0; i < added.size(); ++i) {
    out.insert(out.begin() + static_cast<std::ptrdiff_t>(added[i].line + i),
               scenario::parse_line(added[i].text).value_or(fault_line(added[i])));
  }
  for (const std::string& wait : waits) out.push_back({.text = wait, .kind = UserLine::Kind::Wait});
  return out;
}

}  // namespace orrery::outcomes
