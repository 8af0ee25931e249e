#include "script/console/debugger/execution_counts.h"

#include <algorithm>
#include <vector>

#include "base/assert.h"
#include "base/text.h"
#include "script/console/debugger/step_trace.h"
#include "sim/branches.h"
#include "sim/replay.h"

namespace orrery::lang {
namespace {

void add_executions(Executions& sum, const Executions& more) {
  sum.count += more.count;
  sum.false_count += more.false_count;
  sum.first = sum.first == 0 ? more.first : std::min(sum.first, more.first);
  sum.last = std::max(sum.last, more.last);
}

}  // namespace

std::string to_text(const Executions& executions, const SourceSite& site) {
  if (executions.count == 0) return "never ran";
  const std::string ran =
      executions.count == 1 ? "ran once" : text("ran {} times", executions.count);
  return site.is_condition ? text("{}, {} false", ran, executions.false_count) : ran;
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

// The step is traced in place, because a copy of the world for each step would cost more than the step.
void ExecutionCounts::count_next_step(const sim::Timeline& timeline) {
  const sim::Action& action = timeline.action_before(position_ + 1);
  if (sim::reads_large_store(*world_, action)) return sim::walk_on(timeline, position_++, *world_);
  std::vector<GuardRecord> conditions;
  std::vector<CallRecord> calls;
  const auto done = world_->perform_guarded(action, Guards(&conditions, &calls), nullptr);
  check(done.has_value(), "a recorded action can be performed again");
  ++position_;
  const std::uint32_t member = acting_member(action);
  const auto count = [&](std::string_view file, unsigned line, bool is_false) {
    auto found = files_.find(file);
    if (found == files_.end()) found = files_.try_emplace(std::string(file)).first;
    add_executions(found->second[{line, member}], {1, is_false ? 1U : 0U, position_, position_});
  };
  for (const GuardRecord& one : conditions) count(one.file, one.line, !one.held);
  for (const CallRecord& one : calls) {
    count(path_from_core(one.where.file_name()), one.where.line(), false);
  }
}

Executions ExecutionCounts::of(const SourceSite& site, std::uint32_t member) const {
  Executions sum;
  const auto file = files_.find(site.file);
  if (file == files_.end()) return sum;
  for (const auto& [key, executions] : file->second) {
    const bool is_wanted = member == 0 || key.second == member;
    if (is_wanted && site.contains(site.file, key.first)) add_executions(sum, executions);
  }
  return sum;
}

}  // namespace orrery::lang
