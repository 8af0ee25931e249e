#include "debugger/flow/run_flow.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "sim/armed_crash.h"

namespace orrery::flow {
namespace {

constexpr std::size_t kStepsInBlock = 64;
constexpr std::size_t kMaxBlocks = 1'024;
constexpr std::size_t kMaxWorlds = 64;
// A busy client takes this many steps long before the time is up.
constexpr std::size_t kMaxStepsAhead = 50'000;

std::size_t length_of(const sim::Timeline& timeline) {
  return timeline.branches()[timeline.branch()].length();
}

}  // namespace

RunFlow::RunFlow(const sim::Timeline& timeline)
    : timeline_(timeline),
      recorded_(length_of(timeline)),
      length_(recorded_),
      replayed_(timeline.world()),
      replayed_to_(timeline.position()) {}

bool RunFlow::follow(const sim::Timeline& timeline) {
  const std::size_t length = length_of(timeline);
  if (timeline.branch() != timeline_.branch() || length < recorded_ ||
      timeline.config() != timeline_.config())
    return false;
  if (length == recorded_) return true;
  for (std::size_t step = recorded_ + 1; step <= std::min(length, length_); ++step) {
    if (timeline.action_before(step) != action(step)) return false;
  }
  if (length > length_) {
    timeline_ = timeline;
    length_ = length;
  }
  recorded_ = length;
  limit_.reset();
  return true;
}

std::size_t RunFlow::shared_steps(const sim::Timeline& timeline) const {
  const sim::Branch& branch = timeline.branches()[timeline.branch()];
  if (timeline.branch() == timeline_.branch()) return recorded_;
  return branch.parent == timeline_.branch() ? std::min(recorded_, branch.fork) : 0;
}

// The callback may paint, and a view that reads this object then must not be interrupted.
void RunFlow::report() {
  constexpr std::size_t kCallsBetweenReports = 256;
  if (progress_.go_on == nullptr || ++calls_ % kCallsBetweenReports != 0) return;
  const ProgressCallback progress = std::exchange(progress_, {});
  if (!progress.lasts(0, 0)) throw Interrupted();
  progress_ = progress;
}

bool RunFlow::reaches(std::size_t step) {
  if (step <= length_) return true;
  if (!limit_) limit_ = world_at(recorded_).now() + kContinueTime.value();
  if (!timeline_.at_tip() && !timeline_.jump(length_)) return false;
  while (length_ < step && length_ < recorded_ + kMaxStepsAhead) {
    const std::optional<sim::Action> next = timeline_.world().next();
    if (!next || timeline_.world().next_due() > limit_) break;
    std::vector<sim::Action> actions = sim::crash_instead_of(timeline_.world(), *next);
    if (actions.empty()) actions.push_back(*next);
    for (const sim::Action& one : actions) {
      if (!timeline_.perform(one)) return false;
      ++length_;
    }
  }
  return step <= length_;
}

sim::World RunFlow::world_at(std::size_t position) {
  if (const auto known = worlds_.find(position); known != worlds_.end()) return known->second;
  if (worlds_.size() == kMaxWorlds) worlds_.clear();
  return worlds_.emplace(position, timeline_.world_at(position)).first->second;
}

const StepFlow& RunFlow::at(std::size_t step) {
  report();
  const std::size_t number = (step - 1) / kStepsInBlock;
  if (blocks_.size() == kMaxBlocks && !blocks_.contains(number)) blocks_.clear();
  std::vector<StepFlow>& block = blocks_[number];
  for (std::size_t done = number * kStepsInBlock + block.size(); done < step; ++done) {
    if (replayed_to_ != done) replayed_ = timeline_.world_at(done);
    std::optional<StepFlow> flow = perform_with_flow(replayed_, action(done + 1));
    check(flow.has_value(), "a recorded action can be performed again");
    block.push_back(std::move(*flow));
    replayed_to_ = done + 1;
  }
  return block[(step - 1) % kStepsInBlock];
}

ItemFate RunFlow::fate_of(const WorkItem& item, std::size_t put_step) {
  for (std::size_t step = put_step; reaches(step); ++step) {
    const StepFlow& flow = at(step);
    if (const auto loss = flow.loses(item)) return {step, loss};
    if (step > put_step && flow.takes(item)) return {step};
  }
  return {};
}

}  // namespace orrery::flow
