#include "why/flaw_search.h"

#include <algorithm>
#include <ranges>
#include <set>
#include <span>
#include <utility>

#include "base/assert.h"
#include "base/switches/bugs.h"
#include "base/text.h"
#include "compat/bug_switches.h"
#include "narration/condition_text.h"
#include "replay/intervention.h"
#include "sim/invariants/run_invariants.h"
#include "why/state_difference.h"
#include "why/state_names.h"
#include "why/step_link.h"

namespace orrery::explain {
namespace {

std::vector<std::size_t> executions_until(const ReplaySource& source,
                                          const std::vector<Flaw>& flaws, std::size_t position) {
  std::set<std::size_t> out;
  for (const Flaw flaw : flaws) {
    const std::vector<std::size_t>& steps = source.executions().at(flaw);
    out.insert(steps.begin(), std::ranges::upper_bound(steps, position));
  }
  return {out.begin(), out.end()};
}

// Returns nothing if the action is not possible.
std::optional<sim::World> after_action(sim::World world, const sim::Action& action) {
  try {
    if (world.perform(action)) return world;
  } catch (const ContractViolation&) {
    return std::nullopt;
  }
  return std::nullopt;
}

sim::World with_fixes(sim::World world, const std::vector<Flaw>& flaws) {
  for (const Flaw flaw : flaws) (void)world.perform(fix_of(flaw));
  return world;
}

struct MadeDifference {
  StateDifference state;
  narration::WordedFact fact;
};

// The link gets this fact in place of its step's own.
void give_fact(WhyLink& link, std::uint32_t member, const narration::WordedFact& fact) {
  link.sentence = narration::sentence_about(member, fact);
  link.fact.id.kind = fact.kind;
  link.fact.at = server::member_address(member);
  link.fact.operands = fact.operands;
}

// Both worlds get the fix, one before the step and one after it, so that the switch itself is no difference.
std::optional<MadeDifference> difference_made(const sim::World& before, const sim::Action& action,
                                              const std::vector<Flaw>& flaws) {
  const sim::World fixed_before = with_fixes(before, flaws);
  const auto fixed = after_action(fixed_before, without_flaws(action, flaws));
  const sim::World here = with_fixes(after_action(before, action).value_or(before), flaws);
  // With the fix, the step may have to wait.
  auto found = find_state_difference(here, fixed.value_or(fixed_before));
  if (!found) return std::nullopt;
  found->panel = panel_for(found->path);
  const narration::WordedFact fact =
      fixed ? difference_fact(*found, before)
            : narration::WordedFact{kVagueDifference, "with the fix, this step has to wait"};
  found->sentence = narration::sentence_about(found->member, fact);
  return MadeDifference{*std::move(found), fact};
}

// A step can execute a bug's line many times, such as once for each record. This finds one that matters.
std::optional<switches::BugExecution> effective_execution(const sim::World& before,
                                                          const sim::Action& action,
                                                          const std::vector<Flaw>& flaws) {
  constexpr std::size_t kMaxTries = 200;
  switches::BugRecorder recorder;
  sim::World traced = before;
  traced.record_bugs(&recorder);
  const sim::Action traced_action = with_recorder(action, &recorder);
  const auto actual = after_action(traced, traced_action);
  const std::vector<switches::BugExecution> all = std::move(recorder.executions);
  std::optional<switches::BugExecution> first;
  for (std::size_t i = 0, tries = 0; i < all.size() && tries < kMaxTries; ++i) {
    const auto is_its = [&](Flaw flaw) { return !flaw.is_rule && flaw.bug() == all[i].bug; };
    if (std::ranges::none_of(flaws, is_its)) continue;
    if (tries++ == 0) first = all[i];
    recorder = {.executions = {}, .skipped = i};
    if (after_action(traced, traced_action) != actual) return all[i];
  }
  return first;
}

bool describes_rule(const sim::World& before, const sim::Action& action,
                    const std::vector<Flaw>& flaws, FaultyExecution& out) {
  for (const GuardRecord& guard : before.explain(action).guards) {
    if (!guard.ignored || !guard.rule) continue;
    const Flaw flaw{.is_rule = true, .number = static_cast<std::uint16_t>(*guard.rule)};
    if (std::ranges::count(flaws, flaw) == 0) continue;
    out.flaw = flaw;
    out.link.file = guard.file;
    out.link.line = guard.line;
    out.link.values = narration::operands_text(guard, " = ");
    return true;
  }
  return false;
}

bool runs_handler(const sim::Action& action) {
  const auto* run = get_if<sim::RunLane>(&action);
  return run != nullptr && run->lane.kind == server::LaneKind::Handler;
}

// One switch makes a member propose and apply revocations like 3.2. The second is etcd #11689's other bug.
switches::Bug described_bug(switches::Bug bug, const sim::Action& action) {
  const bool applies = bug == switches::Bug::LeaseRevokeWithoutRootToken && !runs_handler(action);
  return applies ? switches::Bug::ApplyChecksLeasePerm : bug;
}

bool describes_bug(const sim::World& before, const sim::Action& action,
                   const std::vector<Flaw>& flaws, FaultyExecution& out) {
  auto execution = effective_execution(before, action, flaws);
  if (!execution) return false;
  out.flaw = {.is_rule = false, .number = static_cast<std::uint16_t>(execution->bug)};
  out.link.file = std::move(execution->file);
  out.link.line = execution->line;
  out.link.values = std::move(execution->values);
  out.description = server::row_of(described_bug(execution->bug, action)).sentence;
  return true;
}

constexpr std::size_t kMaxLookBack = 100;

// The switch of etcd #11689 covers how a 3.2 member proposes a revocation and how it applies one, but etcd's fix
// changes only the proposal. A fix that began between the two would make every member reject the entry and keep the
// keys, which no release does. So it begins at the proposal, if the bug changed that.
std::size_t faulty_proposal_before(const ReplaySource& source, const RunChange& fix) {
  const Flaw flaw{.is_rule = false,
                  .number = static_cast<std::uint16_t>(switches::Bug::LeaseRevokeWithoutRootToken)};
  if (fix.fixed != std::vector{flaw}) return fix.fixed_from;
  sim::Timeline timeline = source.timeline();
  const std::vector<std::size_t> steps = executions_until(source, fix.fixed, fix.fixed_from);
  for (const std::size_t step : steps | std::views::reverse | std::views::take(kMaxLookBack)) {
    const sim::Action action = timeline.action_before(step);
    if (runs_handler(action) && difference_made(timeline.world_at(step - 1), action, fix.fixed))
      return step;
  }
  return fix.fixed_from;
}

// 0 if the replay is yet to run.
std::ptrdiff_t count_faults_with(Trials& trials, const ReplaySource& source, const RunChange& fix) {
  const ChangedReplay* replay = trials.whole_replay(fix);
  if (replay == nullptr) return 0;
  const BranchOfRun run = replay->branch();
  std::ptrdiff_t out = std::ranges::count_if(run.actions, is_injected_fault);
  for (std::size_t step = 1; step <= run.fork; ++step)
    out += is_injected_fault(source.timeline().action_before(step)) ? 1 : 0;
  return out;
}

// A fix that begins in the middle of an operation can skip the point at which a crash was to strike. It then helps
// only by losing that fault. Returns the last of the steps from which the fix keeps as many as from the first.
std::size_t last_start_with_all_faults(Trials& trials, const ReplaySource& source, RunChange fix,
                                       std::span<const std::size_t> steps) {
  constexpr std::size_t kMaxTries = 4;
  fix.fixed_from = steps.front();
  const std::ptrdiff_t all = count_faults_with(trials, source, fix);
  for (const std::size_t step : steps | std::views::reverse | std::views::take(kMaxTries)) {
    fix.fixed_from = step;
    if (count_faults_with(trials, source, fix) >= all) return step;
  }
  return steps.back();
}

}  // namespace

std::optional<RunChange> find_helpful_fix(Trials& trials, const ReplaySource& source) {
  const WhyQuestion& question = trials.goal().question;
  std::vector<Flaw> flaws;
  for (const auto& [flaw, steps] : source.executions()) {
    if (steps.front() <= question.position) flaws.push_back(flaw);
  }
  // If one bug only prepares the ground for another, either fix helps, and the later bug does the damage.
  std::ranges::stable_sort(flaws, std::ranges::greater(),
                           [&](Flaw flaw) { return source.executions().at(flaw).front(); });
  // A release has many bugs, and fixing an unrelated one could prevent the outcome by shifting the timing.
  std::ranges::stable_partition(
      flaws, [&](Flaw flaw) { return invariant_in(question.topic) == flaw.invariant(); });
  const auto fix_for = [&](const std::vector<Flaw>& some) {
    return RunChange{.fixed = some,
                     .fixed_from = executions_until(source, some, question.position).front()};
  };
  if (flaws.empty() || !is_different(trials.result_of(fix_for(flaws)))) return std::nullopt;
  for (const Flaw flaw : flaws) {
    if (is_different(trials.result_of(fix_for({flaw})))) return fix_for({flaw});
  }
  return fix_for(flaws);
}

RunChange latest_helpful_fix(Trials& trials, const ReplaySource& source, RunChange fix) {
  const std::vector<std::size_t> steps =
      executions_until(source, fix.fixed, trials.goal().question.position);
  std::size_t helps = 0;
  std::size_t is_too_late = steps.size();
  while (helps + 1 < is_too_late) {
    const std::size_t middle = helps + (is_too_late - helps) / 2;
    fix.fixed_from = steps[middle];
    (is_different(trials.result_of(fix)) ? helps : is_too_late) = middle;
  }
  fix.fixed_from =
      last_start_with_all_faults(trials, source, fix, std::span(steps).first(helps + 1));
  if (!trials.is_pending()) fix.fixed_from = faulty_proposal_before(source, fix);
  return fix;
}

FaultyExecution describe_execution(const ReplaySource& source, const RunChange& fix) {
  sim::Timeline timeline = source.timeline();
  const std::vector<std::size_t> steps = executions_until(source, fix.fixed, fix.fixed_from);
  FaultyExecution out;
  std::size_t step = fix.fixed_from;
  std::optional<MadeDifference> made;
  for (const std::size_t earlier : steps | std::views::reverse | std::views::take(kMaxLookBack)) {
    made =
        difference_made(timeline.world_at(earlier - 1), timeline.action_before(earlier), fix.fixed);
    if (!made) continue;
    out.difference = made->state;
    step = out.difference->step = earlier;
    break;
  }
  out.link = link_of_step(timeline, step, LinkRole::FaultyLine);
  const sim::World before = timeline.world_at(step - 1);
  const sim::Action action = timeline.action_before(step);
  out.flaw = fix.fixed.front();
  if (!out.flaw.is_rule) out.description = server::row_of(out.flaw.bug()).sentence;
  if (!describes_bug(before, action, fix.fixed, out))
    describes_rule(before, action, fix.fixed, out);
  out.link.label = "faulty line";
  if (std::string panel = panel_for(out.link.file); !panel.empty()) out.link.panel = panel;
  if (!made || !out.difference) return out;
  if (out.difference->panel.empty()) out.difference->panel = out.link.panel;
  out.link.panel = out.difference->panel;
  if (made->state.member != 0 && made->fact.kind != kVagueDifference)
    give_fact(out.link, made->state.member, made->fact);
  return out;
}

std::optional<FaultyExecution> find_coming_execution(sim::Timeline timeline, std::size_t position) {
  constexpr std::size_t kStepsAhead = 2'000;
  const std::vector<Flaw> flaws = flaws_of(timeline);
  if (!timeline.jump(position)) return std::nullopt;
  const auto helpful = std::ranges::find_if(flaws, [&](Flaw flaw) {
    return invariants::progress_violations(with_fixes(timeline.world(), {flaw})).empty();
  });
  if (helpful == flaws.end()) return std::nullopt;
  for (std::size_t i = 0; i < kStepsAhead; ++i) {
    const auto next = timeline.world().next();
    if (!next || !timeline.perform(*next)) break;
  }
  ReplaySource ahead(timeline, timeline.position(), false, false);
  ahead.advance(ahead.end());
  const auto steps = ahead.executions().find(*helpful);
  if (steps == ahead.executions().end() || steps->second.back() <= position) return std::nullopt;
  const std::size_t step = *std::ranges::upper_bound(steps->second, position);
  FaultyExecution out = describe_execution(ahead, {.fixed = {*helpful}, .fixed_from = step});
  give_fact(out.link, out.link.fact.at.no,
            {"line-ahead",
             "if the run goes on for {steps:more step}, {n} reaches the faulty line",
             {{"steps", step - position}}});
  out.link.step = out.link.fact.step = out.link.fact.last_step = position;
  out.link.fact.time = timeline.world_at(position).now();
  out.link.is_of_state = true;
  out.difference.reset();
  return out;
}

}  // namespace orrery::explain
