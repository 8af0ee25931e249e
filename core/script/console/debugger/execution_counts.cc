#include "script/console/debugger/execution_counts.h"

#include "base/assert.h"
#include "base/text.h"
#include "sim/branches.h"
#include "sim/replay.h"

namespace orrery::script {

std::string to_text(const Executions& executions, const SourceSite& site) {
  if (executions.count == 0) return "never ran";
  const std::string count_text =
      executions.count == 1 ? "ran once" : text("ran {} times", executions.count);
  return site.is_condition ? text("{}, {} false", count_text, executions.false_count) : count_text;
}

bool ExecutionCounts::follow(const sim::Timeline& timeline, std::size_t budget) {
  if (!world_ || sim::common_past(timeline, branch_, timeline.branch()) < position_) {
    *this = {};
    world_ = sim::Timeline(timeline).world_at(0);
  }
  branch_ = timeline.branch();
  const std::size_t length = timeline.branches()[branch_].length();
  for (; position_ < length && budget > 0; --budget) count_next_step(timeline);
  return position_ == length;
}

void ExecutionCounts::count_next_step(const sim::Timeline& timeline) {
  const sim::Action& action = timeline.action_before(position_ + 1);
  if (sim::reads_large_store(*world_, action)) return sim::walk_on(timeline, position_++, *world_);
  const auto done = lines_.perform(*world_, action, ++position_);
  check(done.has_value(), "a recorded action can be performed again");
}

}  // namespace orrery::script
