#include "sim/student_function.h"

#include <algorithm>

#include "base/text.h"

namespace orrery::sim {

std::vector<FunctionCall> perform_and_list_calls(World& world, const Action& action) {
  std::vector<FunctionCall> calls;
  if (world.config().function == nullptr) return calls;
  const FunctionScope scope(world);
  world.config().function->in_use().calls = &calls;
  try {
    (void)world.perform(action);
  } catch (const ContractViolation&) {
    return calls;  // the timeline reports it when it performs the step itself
  }
  return calls;
}

std::vector<WrongCall> wrong_calls(const Timeline& timeline, std::size_t end) {
  std::vector<WrongCall> out;
  if (timeline.config().function == nullptr) return out;
  World world = Timeline(timeline).world_at(0);
  for (std::size_t step = 1; step <= end; ++step) {
    const auto calls = perform_and_list_calls(world, timeline.action_before(step));
    const auto wrong = std::ranges::find_if(calls, &FunctionCall::is_wrong);
    if (wrong != calls.end()) out.push_back({step, *wrong});
  }
  return out;
}

std::string to_text(const std::vector<NamedValue>& values) {
  std::string out;
  for (const NamedValue& one : values)
    out += text("{}{} = {}", out.empty() ? "" : "; ", one.name, one.value);
  return out;
}

std::string describe_mistake(const FunctionCall& call) {
  if (!call.trouble.empty()) return "it " + call.trouble;
  std::string out;
  for (const NamedValue& right : call.expected) {
    const auto given = std::ranges::find(call.result, right.name, &NamedValue::name);
    if (given == call.result.end()) continue;
    out += text("{}{} is {}, but should be {}", out.empty() ? "" : "; ", right.name, given->value,
                right.value);
  }
  return out;
}

}  // namespace orrery::sim
