#include "why/counterfactual.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <utility>

#include "base/assert.h"
#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "narration/invariant_text.h"
#include "replay/client_difference.h"
#include "replay/flag_spelling.h"
#include "replay/intervention.h"
#include "replay/scenario_replays.h"
#include "sim/world_lookups.h"
#include "trace/step_event.h"
#include "why/counterfactual_of_replay.h"
#include "why/fault_comparison.h"

namespace orrery::explain {
namespace {

// Those of the users, and not of their programs.
std::size_t count_open_calls(const sim::World& world) {
  std::size_t out = 0;
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, is_open] : client->open_calls())
      out += client->calls().find(number)->program == 0 ? 1U : 0U;
  }
  return out;
}

// The first result that the other run changes, as a clause. What a client sees counts first, and a delay last.
std::optional<std::string> first_changed_result(const CheckedWorld& recorded,
                                                const ChangedReplay& other) {
  std::optional<std::string> unseen;  // differs only in its effect, which its client cannot see
  std::optional<std::string> delayed;
  for (const result::StartedWork& work : recorded.witness()->started()) {
    const std::optional<result::ClientResult> now = other.result_of(work);
    if (!now || now->kind == result::ClientResult::Kind::None) continue;
    const ResultOutcome was{work, command_of(work, recorded.world()), 0,
                            result::result_of(work, recorded.world(), *recorded.witness())};
    const result::ResultChange change = compare(was.result, *now);
    if (change == result::ResultChange::Same) continue;
    const bool is_different = change == result::ResultChange::Different;
    const bool is_unseen = was.result.kind == now->kind && was.result.effect != now->effect;
    if (is_different && !is_unseen) return clause_of(was, *now);
    std::optional<std::string>& first = is_different ? unseen : delayed;
    if (!first) first = clause_of(was, *now);
  }
  return unseen ? unseen : delayed;
}

bool begins_with_new_world(sim::Timeline timeline) {
  return timeline.world_at(0).steps() == 0;
}

// Runs a change to its end, unless the caller cancels it.
class WhatIfRun {
 public:
  WhatIfRun(const sim::Timeline& timeline, const RunChange& change, const WhatIfOptions& options)
      : source_(timeline,
                std::max(options.end.value_or(branch_length(timeline)), last_step(change)),
                begins_with_new_world(timeline), begins_with_new_world(timeline)),
        trials_(source_, options.programs),
        progress_callback_(options.progress_callback) {
    source_.use_scenario(options.scenario.get());
    while (!source_.is_done() && goes_on()) source_.advance(kSlice);
    if (is_canceled_) return;
    trials_.whole_replay(change);
    finish_trial();
    replay_ = trials_.whole_replay(change);
  }

  Result<const ChangedReplay*> replay() const {
    if (is_canceled_) return fail(Errc::Budget, "the replay was canceled");
    if (!replay_->has_failed()) return replay_;
    return fail(Errc::InvalidState,
                source_.timeline().config().program.empty()
                    ? "the changed run could not be replayed to its end"
                    : "the changed run could not be replayed, because your program did not reply");
  }

  // requires: replay() succeeds
  BranchOfRun other_run() const { return longer_run_ ? *longer_run_ : replay_->branch(); }

  // What ends differently, as a clause. requires: replay() succeeds
  std::string changed_outcome(const RunChange& change, const WhyQuestion* question) {
    if (auto clause = answer_to(change, question)) return *std::move(clause);
    const CheckedWorld& recorded = source_.at_end();
    const ChangedReplay later = replay_->plays_lines() ? *replay_ : with_responses();
    // The harm of a bug can be a mere revision, or an event that comes out of order.
    const auto harm = change.fixed.empty()
                          ? std::nullopt
                          : first_client_difference(recorded.world(), later.world());
    if (harm && harm->client != 0) return harm->there;
    if (recorded.witness() != nullptr) {
      if (auto clause = first_changed_result(recorded, later)) return *std::move(clause);
    }
    if (auto clause = changed_violation(replay_->state())) return *std::move(clause);
    const auto unseen = compare_clusters(recorded.world(), later.world());
    return unseen ? unseen->there : "the clients get the same results";
  }

 private:
  static constexpr std::size_t kSlice = 100;  // steps

  // A response that came with the run's last step may come a moment later in the replay.
  ChangedReplay with_responses() const {
    const std::size_t recorded = count_open_calls(source_.at_end().world());
    ChangedReplay later = *replay_;
    const Nanos until = later.world().now() + millis(100).value();
    while (count_open_calls(later.world()) > recorded) {
      if (!later.run_on(until)) return *replay_;
    }
    return later;
  }

  // A caller that has canceled is not asked again, not even from within a line.
  bool poll(std::uint64_t done, std::uint64_t all) {
    is_canceled_ = is_canceled_ || !progress_callback_.lasts(done, all);
    return !is_canceled_;
  }

  bool goes_on() { return poll(0, 0); }

  void finish_trial() {
    ScenarioReplays* scenario = source_.scenario();
    if (scenario != nullptr) scenario->set_progress({std::bind_front(&WhatIfRun::poll, this)});
    while (trials_.is_pending() && goes_on()) trials_.advance(kSlice);
    if (scenario != nullptr) scenario->set_progress({});
  }

  static std::size_t last_step(const RunChange& change) {
    return change.omitted.empty() ? change.first_step() : change.omitted.back();
  }

  std::optional<std::string> answer_to(const RunChange& change, const WhyQuestion* question) {
    if (question == nullptr || question->position < change.first_step() ||
        question->position > source_.end() || holds_alternative<NoOutcome>(question->outcome) ||
        holds_alternative<ViolationOutcome>(question->outcome)) {
      return std::nullopt;
    }
    WhyQuestion asked = *question;
    bool may_go_on = false;
    if (auto* outcome = get_if<ResultOutcome>(&asked.outcome)) {
      outcome->until = std::min(outcome->until, source_.end());
      find_result(*outcome, source_);
      may_go_on = may_be_on_its_way(*outcome, change) && outcome->until == source_.end();
    }
    trials_.set_goal(goal_of(asked));
    trials_.control();
    finish_trial();
    trials_.result_of(change);
    finish_trial();
    OutcomeCheck check = trials_.result_of(change);
    if (may_go_on && is_different(check)) longer_run_ = trials_.other_run(change);
    return is_different(check) ? std::optional(std::move(check.clause)) : std::nullopt;
  }

  std::optional<std::string> changed_violation(const CheckedWorld& there) const {
    const auto only_in = [](const CheckedWorld& one, const CheckedWorld& other) -> std::string {
      for (const FoundViolation& found : one.found()) {
        if (!other.has_violated(found.what.invariant)) return found.what.invariant;
      }
      return {};
    };
    if (const std::string gone = only_in(source_.at_end(), there); !gone.empty()) {
      return narration::invariant_kept(gone);
    }
    const std::string fresh = only_in(there, source_.at_end());
    if (fresh.empty()) return std::nullopt;
    return fresh == kPanicInvariant ? "a member panics"
                                    : text("{} is violated", narration::invariant_text(fresh));
  }

  ReplaySource source_;
  Trials trials_;
  ProgressCallback progress_callback_;
  bool is_canceled_ = false;
  const ChangedReplay* replay_ = nullptr;  // not state
  std::optional<BranchOfRun> longer_run_;  // up to a result that was on its way at the end
};

Result<void> check_step(const sim::Timeline& timeline, std::size_t step) {
  if (step >= 1 && step <= branch_length(timeline)) return {};
  return fail(Errc::InvalidArgument,
              text("expected a step number from 1 to {}, the last step of this timeline branch",
                   branch_length(timeline)));
}

std::string names_of(const std::vector<Flaw>& flaws) {
  std::vector<std::string> names;
  names.reserve(flaws.size());
  for (const Flaw flaw : flaws) names.emplace_back(flaw.name());
  return joined(names, ",");
}

Result<std::vector<Flaw>> flaws_named(const sim::Timeline& timeline, std::string_view names) {
  const std::vector<Flaw> all = flaws_of(timeline);
  if (all.empty()) {
    return fail(Errc::InvalidState,
                "there is nothing to fix: no bug is on and no safety rule is off");
  }
  if (names == "all") return all;
  std::vector<Flaw> out;
  for (const std::string_view name : split_fields(names, ",")) {
    const auto found = std::ranges::find(all, name, &Flaw::name);
    if (found == all.end()) break;
    out.push_back(*found);
  }
  if (!out.empty() && out.size() == split_fields(names, ",").size()) return out;
  return fail(Errc::InvalidArgument,
              text("expected `all` or some of this run's bugs and missing rules ({}), found {}",
                   names_of(all), excerpt(names)));
}

// "without-213", or "fixed-214"; empty if that is taken.
std::string free_branch_name(const sim::Timeline& timeline, const Counterfactual& other) {
  const bool is_taken =
      std::ranges::count(timeline.branches(), other.branch, &sim::Branch::name) > 0;
  return is_taken ? std::string() : other.branch;
}

// The first position of the current branch whose time is later than this, or one past its end.
std::size_t first_position_after(sim::Timeline& timeline, Nanos time) {
  std::size_t begin = 0;
  std::size_t end = branch_length(timeline) + 1;
  while (begin < end) {
    const std::size_t middle = begin + (end - begin) / 2;
    if (timeline.world_at(middle).now() > time) {
      end = middle;
    } else {
      begin = middle + 1;
    }
  }
  return begin;
}

Result<void> check_remedy(const sim::Timeline& timeline, const RemedyChange& remedy) {
  if (const auto valid = check_step(timeline, remedy.step); !valid) return valid;
  sim::World before = sim::Timeline(timeline).world_at(remedy.step - 1);
  sim::Action action = timeline.action_before(remedy.step);
  const std::string step = trace::describe(before, action);
  auto* submit = get_if<sim::Submit>(&action);
  const bool can_edit = remedy.row->edit == nullptr ||
                        (submit != nullptr && remedy.row->edit(submit->command, remedy.value));
  const bool has_request =
      remedy.row->commands == nullptr || sim::submitted<client::BeginCall>(action) != nullptr;
  if (!can_edit || !has_request) {
    return fail(Errc::InvalidArgument,
                text("the remedy {} changes a client's command, but does not fit step {} ({}); "
                     "give the step number of the command to change",
                     remedy.row->name, remedy.step, step));
  }
  return remedy.flags().empty() ? Result<void>() : before.perform(sim::SetFlags{remedy.flags()});
}

std::string_view place_of(const RemedyRow& row) {
  if (row.commands != nullptr) return row.retries ? "of the request in" : "before";
  return row.edit == nullptr ? "from" : "in";
}

// Without a test's result, the sentence is about the first thing that ends differently.
Result<Counterfactual> replay_remedy(const sim::Timeline& timeline, const RemedyChange& remedy,
                                     const Remedy* tested, const WhatIfOptions& options) {
  if (const auto valid = check_remedy(timeline, remedy); !valid) return fail(valid.error());
  const RunChange change{.remedy = remedy};
  WhatIfRun run(timeline, change, options);
  const auto whole = run.replay();
  if (!whole) return fail(whole.error());
  ChangedReplay replay = **whole;
  while (tested != nullptr && replay.run_on(tested->seen_at)) {
  }
  BranchOfRun other = replay.branch();
  const std::string setting = tested != nullptr
                                  ? tested->setting
                                  : setting_text(remedy, release_of_member(replay.world(), 1));
  const std::string start = text("With {} {} step {}", setting, place_of(*remedy.row), remedy.step);
  return Counterfactual{
      .title = "With " + setting,
      .question = text("What if it had run with {}?", setting),
      .sentence = tested != nullptr ? text("{}: {}", start, tested->instead)
                                    : text("{}, {}.", start, run.changed_outcome(change, nullptr)),
      .command = remedy.command(),
      .branch = text("with-{}", remedy.row->name),
      .fork = other.fork,
      .actions = std::move(other.actions)};
}

sim::World world_at_tip(sim::Timeline timeline) {
  return timeline.world_at(branch_length(timeline));
}

}  // namespace

Counterfactual counterfactual_of_fix(const RunChange& fix, const ChangedReplay& replay,
                                     std::string_view clause) {
  BranchOfRun run = replay.branch();
  return {.title = "With the fix",
          .question = "What if it had been fixed?",
          .sentence = text("With the fix, {}.", clause),
          .outcome = std::string(clause),
          .command = text("without {} --fix={} --to-end", fix.fixed_from, names_of(fix.fixed)),
          .branch = text("fixed-{}", fix.fixed_from),
          .fork = run.fork,
          .actions = std::move(run.actions)};
}

Counterfactual counterfactual_without(const Intervention& left_out, BranchOfRun run,
                                      std::string_view clause) {
  return {.title = "Without " + name_of(left_out),
          .question = left_out.question,
          .sentence = text("Without {}, {}.", name_of(left_out), clause),
          .outcome = std::string(clause),
          .command = text("without {} --to-end", left_out.step()),
          .branch = text("without-{}", left_out.step()),
          .fork = run.fork,
          .actions = std::move(run.actions)};
}

Result<Counterfactual> what_if_without(const sim::Timeline& timeline, std::size_t step,
                                       const WhyQuestion* question, const WhatIfOptions& options) {
  if (const auto valid = check_step(timeline, step); !valid) return fail(valid.error());
  const std::vector<Intervention> all =
      interventions_of(timeline, branch_length(timeline), options.scenario.get());
  const auto left_out =
      std::ranges::find_if(all, [&](const auto& one) { return one.has_step(step); });
  if (left_out == all.end()) {
    return fail(
        Errc::InvalidArgument,
        text("step {} ({}) is not an injected fault or a client's command; `without` replays "
             "the run with one of those left out, so give the step number of one, such as a "
             "crash",
             step,
             trace::describe(sim::Timeline(timeline).world_at(step - 1),
                             timeline.action_before(step))));
  }
  const RunChange change{.omitted = left_out->steps};
  WhatIfRun run(timeline, change, options);
  const std::string outcome = run.replay() ? run.changed_outcome(change, question) : "";
  const auto replay = run.replay();
  if (!replay) return fail(replay.error());
  Counterfactual out = counterfactual_without(*left_out, run.other_run(), outcome);
  out.command = text("without {} --to-end", step);
  out.branch = text("without-{}", step);
  return out;
}

Result<Counterfactual> what_if_fixed(const sim::Timeline& timeline, std::size_t step,
                                     std::string_view names, const WhatIfOptions& options) {
  if (const auto valid = check_step(timeline, step); !valid) return fail(valid.error());
  auto flaws = flaws_named(timeline, names);
  if (!flaws) return fail(flaws.error());
  const RunChange change{.fixed = *std::move(flaws), .fixed_from = step};
  WhatIfRun run(timeline, change, options);
  const auto replay = run.replay();
  if (!replay) return fail(replay.error());
  return counterfactual_of_fix(change, **replay, run.changed_outcome(change, nullptr));
}

Result<Counterfactual> what_if_remedy(const sim::Timeline& timeline, const Remedy& remedy,
                                      const WhatIfOptions& options) {
  const auto row = std::ranges::find(remedy_table(), remedy.name, &RemedyRow::name);
  check(row != remedy_table().end(), "an answer's remedy is one of the table");
  return replay_remedy(timeline, {.row = &*row, .value = remedy.value, .step = remedy.step},
                       &remedy, options);
}

Result<Counterfactual> what_if_remedy(const sim::Timeline& timeline, std::size_t step,
                                      std::string_view words, const WhatIfOptions& options) {
  const auto remedy = parse_remedy(words, step);
  return remedy ? replay_remedy(timeline, *remedy, nullptr, options) : fail(remedy.error());
}

sim::Timeline with_branch(sim::Timeline timeline, const Counterfactual& other,
                          const ProgressCallback& progress_callback) {
  check(timeline.jump(other.fork) && timeline.start_branch(free_branch_name(timeline, other)),
        "a counterfactual begins at a position of its run");
  timeline.begin_command(other.command);
  for (const sim::Action& action : other.actions) {
    if (timeline.position() % 100 == 0 && !progress_callback.lasts(0, 0)) break;
    check(timeline.perform(action).has_value(), "a replayed action can be performed again");
  }
  return timeline;
}

std::size_t matching_position(const sim::Timeline& run, std::size_t position,
                              const sim::Timeline& other) {
  if (position == 0) return 0;
  sim::Timeline own = run;
  sim::Timeline twin = other;
  const Nanos time = own.world_at(position).now();
  const std::size_t begin = std::max<std::size_t>(first_position_after(twin, time - 1), 1);
  const std::size_t end = first_position_after(twin, time);
  // A lane can run several times at one instant.
  const sim::Action action = run.action_before(position);
  std::size_t earlier = 0;
  for (std::size_t at = std::max<std::size_t>(first_position_after(own, time - 1), 1);
       at < position; ++at) {
    if (run.action_before(at) == action) ++earlier;
  }
  for (std::size_t at = begin; at < end; ++at) {
    if (other.action_before(at) == action && earlier-- == 0) return at;
  }
  return std::max<std::size_t>(end, 1) - 1;
}

std::string compare_outcomes(const sim::Timeline& run, const sim::Timeline& other) {
  const auto found = first_client_difference(world_at_tip(run), world_at_tip(other));
  if (!found) return {};
  return text("In {}, {}. In {}, {}.", other.branches()[other.branch()].name, found->there,
              run.branches()[run.branch()].name, found->here);
}

}  // namespace orrery::explain
