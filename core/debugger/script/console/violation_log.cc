#include "script/console/violation_log.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <string_view>
#include <utility>

#include "sim/checkpoint_spacing.h"
#include "sim/invariants/quiescence_check.h"
#include "sim/invariants/run_invariants.h"
#include "sim/replay.h"

namespace orrery::script {

namespace {

// Checkpoints are kept at this interval near the cursor, and more sparsely farther away.
constexpr std::size_t kEvery = 128;

// The distant checkpoints are thinned at this interval.
constexpr std::size_t kThinEvery = 8 * kEvery;

bool is_needed(const sim::Timeline& timeline, std::size_t at) {
  const std::size_t cursor = timeline.position();
  const std::size_t distance = std::max(at, cursor) - std::min(at, cursor);
  const std::size_t length = timeline.branches()[timeline.branch()].length();
  return at % sim::checkpoint_interval(distance, length, kEvery) == 0;
}

}  // namespace

ViolationLog::ViolationLog() : RunReader(Needs::Nothing) {}
ViolationLog::ViolationLog(const ViolationLog& other) = default;
ViolationLog::ViolationLog(ViolationLog&& other) noexcept = default;
ViolationLog& ViolationLog::operator=(const ViolationLog& other) = default;
ViolationLog& ViolationLog::operator=(ViolationLog&& other) noexcept = default;
ViolationLog::~ViolationLog() = default;

std::size_t ViolationLog::restart_point(std::size_t position) const {
  const auto later = checkpoints_.upper_bound(position);
  return later == checkpoints_.begin() ? 0 : std::prev(later)->first;
}

result::RunWitness ViolationLog::witness_at_checkpoint(std::size_t position) const {
  return position == 0 ? result::RunWitness() : *checkpoints_.at(position);
}

void ViolationLog::forget_after(std::size_t position, const sim::World& /*world*/) {
  checkpoints_.erase(checkpoints_.upper_bound(position), checkpoints_.end());
  witness_ = witness_at_checkpoint(position);
  if (past_ && past_->position > position) past_.reset();
}

void ViolationLog::before_step(const sim::World& world, const sim::Action& action) {
  witness_.before_step(world, action);
}

void ViolationLog::read(const narration::ReadStep& step) {
  witness_.after_step(step.after, step.action);
  keep_checkpoint(step.timeline, step.position, witness_);
}

void ViolationLog::keep_checkpoint(const sim::Timeline& timeline, std::size_t position,
                                   const result::RunWitness& witness) {
  if (position % kEvery != 0) return;
  if (is_needed(timeline, position) && !checkpoints_.contains(position))
    checkpoints_.emplace(position, std::make_shared<const result::RunWitness>(witness));
  if (position % kThinEvery == 0)
    std::erase_if(checkpoints_, [&](const auto& one) { return !is_needed(timeline, one.first); });
}

// `compaction --batch-limit` on another branch can give the timeline other settings than the witness's run had.
void ViolationLog::take_over(const sim::Timeline& timeline, const sim::World& world,
                             const result::RunWitness& witness) {
  const auto position = static_cast<std::size_t>(world.steps());
  enter_branch(timeline);
  if (position <= steps() || world.config() != timeline.config()) return;
  witness_ = witness;
  skip_to(position);
  keep_checkpoint(timeline, position, witness_);
}

void ViolationLog::take_checks(const sim::Timeline& timeline, const sim::World& world,
                               const result::RunWitness& witness) {
  if (world.steps() % kEvery == 0) take_over(timeline, world, witness);
}

std::size_t ViolationLog::nearest_state(const sim::Timeline& timeline, std::size_t position) const {
  const std::size_t common = steps_on(timeline);
  if (common < steps()) position = std::min(position, restart_point(common));
  if (position >= steps()) return steps();
  const std::size_t checkpoint = restart_point(position);
  return past_ && past_->position <= position ? std::max(past_->position, checkpoint) : checkpoint;
}

const result::RunWitness& ViolationLog::walk(const sim::Timeline& timeline, std::size_t position,
                                             Others others) {
  follow_to(timeline, position, {}, others);
  if (position == steps()) return witness_;
  const std::size_t from = nearest_state(timeline, position);
  if (!past_ || past_->position != from)
    past_ = {from, narration::recorded_world(timeline, from), witness_at_checkpoint(from)};
  auto& [at, world, witness] = *past_;
  while (at < position) {
    const sim::Action action = timeline.action_before(at + 1);
    witness.before_step(world, action);
    sim::walk_on(timeline, at++, world);
    witness.after_step(world, action);
    keep_checkpoint(timeline, at, witness);
  }
  return witness;
}

std::size_t ViolationLog::steps_to_look_at(const sim::Timeline& timeline) const {
  return timeline.position() - nearest_state(timeline, timeline.position());
}

bool ViolationLog::approach_cursor(const sim::Timeline& timeline, std::size_t max_steps,
                                   Others others) {
  const std::size_t before = steps_to_look_at(timeline);
  const std::size_t left = before - std::min(before, max_steps);
  walk(timeline, timeline.position() - left, others);
  return left == 0;
}

bool ViolationLog::catch_up(const sim::Timeline& timeline,
                            const ProgressCallback& progress_callback) {
  const std::size_t end = timeline.position();
  for (std::size_t left = steps_to_look_at(timeline); left > kThinEvery; left -= kThinEvery) {
    if (!progress_callback.lasts(end - left + kThinEvery, end)) return false;
    approach_cursor(timeline, kThinEvery);
  }
  return true;
}

Sequence<Finding> ViolationLog::findings(const sim::Timeline& timeline, std::size_t position) {
  follow_to(timeline, position);
  Sequence<Finding> out = witness_.findings();
  const auto later = std::ranges::upper_bound(out, position, {}, &Finding::position);
  out.truncate(static_cast<std::size_t>(later - out.begin()));
  return out;
}

std::vector<Finding> ViolationLog::first_findings(const sim::Timeline& timeline) const {
  const std::size_t end = steps_on(timeline);
  std::set<std::string_view> seen;
  std::vector<Finding> out;
  for (const Finding& one : witness_.findings()) {
    if (one.position <= end && seen.insert(one.what.invariant).second) out.push_back(one);
  }
  return out;
}

Report ViolationLog::report(const sim::Timeline& timeline, bool at_rest) {
  const result::RunWitness& seen = walk(timeline, timeline.position());
  const sim::World& world = timeline.world();
  Report out{.steps = seen.findings(), .standing = seen.checks().standing(world), .at_rest = {}};
  out.settled = at_rest && invariants::are_all_up(world) && !invariants::why_unsettled(world);
  if (!out.settled) return out;
  out.at_rest = invariants::state_violations(world);
  for (Violation& one : seen.checks().run_violations(world, invariants::judged_from(world))) {
    out.at_rest.push_back(std::move(one));
  }
  return out;
}

// Scripts count a panic only while the member is down, so panics are taken from the current state.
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
