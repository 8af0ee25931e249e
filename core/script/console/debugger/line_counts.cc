#include "script/console/debugger/line_counts.h"

#include <algorithm>
#include <vector>

#include "script/console/debugger/step_trace.h"

namespace orrery::script {
namespace {

void add_executions(Executions& sum, const Executions& more) {
  sum.count += more.count;
  sum.false_count += more.false_count;
  sum.first = sum.first == 0 ? more.first : std::min(sum.first, more.first);
  sum.last = std::max(sum.last, more.last);
}

}  // namespace

// The step is traced in place, because a copy of the world for each step would cost more than the step.
Result<void> LineCounts::perform(sim::World& world, const sim::Action& action,
                                 std::size_t position) {
  std::vector<GuardRecord> conditions;
  std::vector<CallRecord> calls;
  const sim::CallRecorder recorder(world);
  auto done = world.perform_guarded(action, Guards(&conditions, &calls), nullptr);
  const std::uint32_t member = acting_member(action);
  for (const GuardRecord& one : conditions) count(one.file, one.line, member, !one.held, position);
  for (const CallRecord& one : calls) {
    count(path_from_core(one.where.file_name()), one.where.line(), member, false, position);
  }
  if (!recorder.calls_in(action, world).empty())
    count(world.config().function->file, world.config().function->line, member, false, position);
  return done;
}

void LineCounts::count_blocked(const sim::World& world, std::size_t position) {
  for (const sim::BlockedAction& blocked : world.blocked()) {
    for (const GuardRecord& one : blocked.reasons)
      count(one.file, one.line, 0, !one.held, position);
  }
}

void LineCounts::count(std::string_view file, unsigned line, std::uint32_t member, bool is_false,
                       std::size_t position) {
  auto found = files_.find(file);
  if (found == files_.end()) found = files_.try_emplace(std::string(file)).first;
  add_executions(found->second[{line, member}], {1, is_false ? 1U : 0U, position, position});
}

Executions LineCounts::of(const SourceSite& site, std::uint32_t member) const {
  Executions sum;
  const auto file = files_.find(site.file);
  if (file == files_.end()) return sum;
  for (const auto& [key, executions] : file->second) {
    const bool matches = member == 0 || key.second == member;
    if (matches && site.contains(site.file, key.first)) add_executions(sum, executions);
  }
  return sum;
}

}  // namespace orrery::script
