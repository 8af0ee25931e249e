#include "course/crash_sweep.h"

#include <algorithm>

#include "base/text.h"
#include "replay/checked_world.h"
#include "replay/recovery.h"
#include "sim/invariants/world_checks.h"

namespace orrery::course {
namespace {

// Empty = none is broken.
std::string first_of(const Violations& broken) {
  return broken.empty() ? "" : broken.front().invariant + ": " + broken.front().sentence;
}

// Returns the first invariant that the action violates, or an empty string.
Result<std::string> violation_by(const sim::Action& action, explain::CheckedWorld& run) {
  if (!run.perform(action)) return fail(run.refusal());
  Violations broken = run.latest();
  // error_from() has its own words for a panic during a start.
  if (holds_alternative<sim::Restart>(action)) {
    std::erase_if(broken,
                  [](const Violation& one) { return one.invariant == explain::kPanicInvariant; });
  }
  return first_of(broken);
}

// The same, but also reports an action that cannot be performed, and a member that does not start.
std::string error_from(const sim::Action& action, explain::CheckedWorld& run) {
  const auto done = violation_by(action, run);
  if (!done || !done->empty()) return done ? *done : done.error().detail;
  const auto* restart = get_if<sim::Restart>(&action);
  if (restart == nullptr || run.world().member(restart->member).up()) return {};
  return text("n{} does not start: {}", restart->member,
              run.world().member(restart->member).panic_text());
}

// Describes what is wrong with the recovery from this crash, or returns an empty string.
std::string recover(explain::CheckedWorld run, std::uint32_t member,
                    const disk::CrashOutcome& survivors, std::uint64_t budget) {
  std::string error;
  const auto perform = [&](const sim::Action& action) {
    error = error_from(action, run);
    return error.empty();
  };
  if (!std::ranges::all_of(explain::power_failure_of(run.world(), member, survivors), perform))
    return error;
  const auto next = [&](std::uint64_t) { return run.world().next(); };
  switch (explain::recover(run.unchecked_world(), budget, next, perform)) {
    case explain::RecoveryEnd::Stopped: return error;
    case explain::RecoveryEnd::OutOfEvents:
      return "the simulation ran out of events before the cluster recovered";
    case explain::RecoveryEnd::OutOfSteps:
      return text("the cluster has not settled after {} steps: {}", budget,
                  invariants::why_unsettled(run.world()).value_or("there is no leader"));
    case explain::RecoveryEnd::Settled: break;
  }
  const Violations whole = run.checks().run_violations(run.world());
  return first_of(whole.empty() ? invariants::state_violations(run.world()) : whole);
}

// The members to crash at this step. 0 means all at once.
std::vector<std::uint32_t> whom(const sim::World& world, bool each_alone) {
  if (!each_alone) return {0};
  std::vector<std::uint32_t> out;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (world.member(no).up()) out.push_back(no);
  }
  return out;
}

void crash_with_every_policy(const explain::CheckedWorld& run, SweepFinding finding,
                             const SweepOptions& options, SweepReport& report) {
  for (const disk::CrashOutcome& survivors : sweep_policies(run.world())) {
    ++report.crashes;
    finding.what = recover(run, finding.member, survivors, options.budget_steps);
    if (finding.what.empty()) continue;
    finding.survivors = disk::to_text(survivors);
    report.findings.push_back(finding);
  }
}

}  // namespace

std::vector<disk::CrashOutcome> sweep_policies(const sim::World& world) {
  std::uint32_t max_pieces = 0;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    for (const auto& [path, pieces] : world.member(no).disk().unsynced()) {
      max_pieces = std::max(max_pieces, pieces);
    }
  }
  std::vector<disk::CrashOutcome> out(2);
  out[1].writes = disk::KeepAll{};
  std::vector<std::uint32_t> torn = {1, max_pieces / 2, max_pieces - std::min(max_pieces, 1U)};
  std::ranges::sort(torn);
  torn.erase(std::ranges::unique(torn).begin(), torn.end());
  for (const std::uint32_t pieces : torn) {
    if (pieces == 0 || pieces >= max_pieces) continue;
    out.emplace_back().writes = disk::KeepTorn{pieces};
  }
  return out;
}

Result<SweepReport> sweep(const sim::Timeline& timeline, const SweepOptions& options,
                          const SweepProgress& progress) {
  SweepReport report;
  explain::CheckedWorld run(sim::World(timeline.config()), /*is_checking=*/true);
  const std::size_t length = timeline.branches()[timeline.branch()].length();
  for (std::size_t step = 1; step <= length; ++step) {
    const sim::Action& action = timeline.action_before(step);
    if (!run.perform(action)) return fail(run.refusal());
    if (step < options.from || (step - options.from) % options.every != 0) continue;
    ++report.steps;
    SweepFinding finding;
    finding.step = step;
    finding.action = sim::to_text(action);
    for (const std::uint32_t member : whom(run.world(), options.each_alone)) {
      finding.member = member;
      crash_with_every_policy(run, finding, options, report);
    }
    if (!progress || progress(step, length) || step == length) continue;
    report.stopped_at = step;
    break;
  }
  return report;
}

}  // namespace orrery::course
