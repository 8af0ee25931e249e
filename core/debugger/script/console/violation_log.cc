#include "script/console/violation_log.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "sim/branches.h"
#include "sim/checkpoint_spacing.h"
#include "sim/invariants/checked_step.h"
#include "sim/invariants/quiescence_check.h"
#include "sim/invariants/run_invariants.h"
#include "sim/replay.h"

namespace orrery::script {

namespace {

// Checkpoints are kept at the last position queried, at this interval near it, and more sparsely farther away.
constexpr std::size_t kEvery = 128;

// The distant checkpoints are thinned at this interval.
constexpr std::size_t kThinEvery = 8 * kEvery;

bool is_needed(std::size_t at, std::size_t focus, std::size_t length) {
  const std::size_t distance = std::max(at, focus) - std::min(at, focus);
  return at % sim::checkpoint_interval(distance, length, kEvery) == 0;
}

// A replayed world duplicates all of the run's data. In a long run, it is exchanged for the timeline's equal
// checkpoint wherever there is one.
void share_memory(const sim::Timeline& timeline, std::size_t at, sim::World& world) {
  constexpr std::size_t kLongRun = 16 * sim::kDistantInterval;
  if (at < kLongRun || at > timeline.position()) return;
  const std::size_t length = timeline.branches()[timeline.branch()].length();
  const std::size_t interval =
      sim::checkpoint_interval(timeline.position() - at, length, sim::kDistantInterval);
  if (at % std::max(interval, kLongRun) == 0) world = sim::Timeline(timeline).world_at(at);
}

}  // namespace

// Checkpoints from other branches are invalid here, but those after the cursor on this branch stay valid.
std::map<std::size_t, ViolationLog::State>::const_iterator ViolationLog::nearest(
    const sim::Timeline& timeline, std::size_t position) const {
  const std::size_t common =
      std::min(sim::common_past(timeline, branch_, timeline.branch()), position);
  const auto after = states_.upper_bound(common);
  return after == states_.begin() ? states_.end() : std::prev(after);
}

std::size_t ViolationLog::steps_to_look_at(const sim::Timeline& timeline) const {
  const auto from = nearest(timeline, timeline.position());
  return timeline.position() - (from == states_.end() ? 0 : from->first);
}

void ViolationLog::enter_branch(const sim::Timeline& timeline) {
  if (states_.empty()) {
    states_.emplace(0, State{.world = sim::World(timeline.config()), .checks = {}, .found = {}});
  }
  if (branch_ != timeline.branch()) {
    states_.erase(states_.upper_bound(sim::common_past(timeline, branch_, timeline.branch())),
                  states_.end());
    branch_ = timeline.branch();
  }
}

void ViolationLog::thin(std::size_t focus, std::size_t length) {
  std::erase_if(states_, [&](const auto& one) {
    return one.first != last_walk_position_ && !is_needed(one.first, focus, length);
  });
}

void ViolationLog::take_checks(const sim::Timeline& timeline, const sim::World& world,
                               const result::RunWitness& witness) {
  const auto at = static_cast<std::size_t>(world.steps());
  if (at % kEvery != 0) return;
  enter_branch(timeline);
  if (!states_.contains(at))
    states_.emplace(at, State{world, witness.checks(), witness.findings()});
  if (at % kThinEvery == 0) thin(timeline.position(), timeline.branches()[branch_].length());
}

const ViolationLog::State& ViolationLog::walk(const sim::Timeline& timeline, std::size_t position) {
  enter_branch(timeline);
  const auto from = nearest(timeline, position);
  std::size_t at = from->first;
  if (at == position) return from->second;
  State state = from->second;
  if (last_walk_position_ % kEvery != 0) states_.erase(last_walk_position_);
  const std::size_t length = timeline.branches()[branch_].length();
  bool should_thin = false;
  while (at < position) {
    invariants::CheckedStep step{
        .before = invariants::PreviousState(state.world, timeline.action_before(at + 1))};
    sim::walk_on(timeline, at, state.world);
    ++at;
    // Scripts count a panic only while the member is down, so violations() takes panics from the current state.
    invariants::finish_step(state.checks, step, state.world);
    for (Violation& one : step.violations) {
      state.found.push_back({at, std::move(one)});
    }
    if (at % kEvery == 0 && is_needed(at, position, length)) {
      share_memory(timeline, at, state.world);
      states_.insert_or_assign(at, state);
    }
    should_thin = should_thin || at % kThinEvery == 0;
  }
  if (should_thin) thin(position, length);
  last_walk_position_ = at;
  return states_.insert_or_assign(at, std::move(state)).first->second;
}

bool ViolationLog::catch_up(const sim::Timeline& timeline,
                            const ProgressCallback& progress_callback) {
  const std::size_t end = timeline.position();
  for (std::size_t at = end - steps_to_look_at(timeline) + kThinEvery; at < end; at += kThinEvery) {
    if (!progress_callback.lasts(at, end)) return false;
    walk(timeline, at);
  }
  return true;
}

Report ViolationLog::report(const sim::Timeline& timeline, bool at_rest) {
  const State& state = walk(timeline, timeline.position());
  Report out{.steps = state.found, .standing = state.checks.standing(state.world), .at_rest = {}};
  out.settled =
      at_rest && invariants::are_all_up(state.world) && !invariants::why_unsettled(state.world);
  if (!out.settled) return out;
  out.at_rest = invariants::state_violations(state.world);
  for (Violation& one :
       state.checks.run_violations(state.world, invariants::judged_from(state.world))) {
    out.at_rest.push_back(std::move(one));
  }
  return out;
}

Violations ViolationLog::violations(const sim::Timeline& timeline) {
  const Report found = report(timeline, true);
  Violations out;
  for (const Finding& one : found.steps) out.push_back(one.what);
  out.insert(out.end(), found.at_rest.begin(), found.at_rest.end());
  for (const auto check : {invariants::panic_violations, invariants::progress_violations}) {
    for (Violation& one : check(timeline.world())) out.push_back(std::move(one));
  }
  return out;
}

}  // namespace orrery::script
