#include "script/scenario/branch_witness.h"

#include <algorithm>
#include <bit>

#include "sim/branches.h"
#include "sim/replay.h"

namespace orrery::scenario {
namespace {

constexpr std::size_t kWitnessCheckpointInterval = 128;  // units: steps

}  // namespace

void BranchWitness::enter_branch(const sim::Timeline& timeline) {
  if (!seen_ || seen_->world.config() != timeline.config()) {
    checkpoints_.clear();
    seen_ = {sim::World(timeline.config())};
  } else if (const std::size_t common = sim::common_past(timeline, branch_, timeline.branch());
             common < seen_->world.steps()) {
    checkpoints_.erase(checkpoints_.upper_bound(common), checkpoints_.end());
    seen_ =
        checkpoints_.empty() ? Seen{sim::World(timeline.config())} : checkpoints_.rbegin()->second;
  }
  branch_ = timeline.branch();
}

// Most branches fork near the end, so the gaps between checkpoints double with their distance from it.
void BranchWitness::keep_checkpoint() {
  const auto end = static_cast<std::size_t>(seen_->world.steps());
  std::erase_if(checkpoints_, [&](const auto& one) {
    return one.first % std::max(kWitnessCheckpointInterval, std::bit_floor(end - one.first) / 2) !=
           0;
  });
  checkpoints_.emplace(end, *seen_);
}

bool BranchWitness::advance(const script::Interpreter& run, std::size_t max_steps) {
  const sim::Timeline& timeline = run.timeline();
  enter_branch(timeline);
  auto& [world, witness] = *seen_;
  for (; world.steps() < timeline.branches()[branch_].length(); --max_steps) {
    if (max_steps == 0) return false;
    const auto position = static_cast<std::size_t>(world.steps());
    const sim::Action action = timeline.action_before(position + 1);
    witness.before_step(world, action);
    sim::walk_on(timeline, position, world);
    witness.after_step(world, action);
    run.monitor().log().take_checks(timeline, world, witness);
    if (world.steps() % kWitnessCheckpointInterval == 0) keep_checkpoint();
  }
  return true;
}

}  // namespace orrery::scenario
