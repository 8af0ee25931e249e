#include "script/labs/hidden_rule.h"

#include <vector>

#include "base/text.h"
#include "debugger/lines/code_access.h"
#include "script/console/interpreter.h"

namespace orrery::script {

bool hides_rules(const Interpreter& run) {
  return run.in_lab() && !run.timeline().config().omitted_rules.empty();
}

sim::Explanation as_shown(const Interpreter& run, sim::Explanation explanation) {
  if (!hides_rules(run)) return explanation;
  const auto is_ignored = [](const GuardRecord& guard) { return guard.ignored; };
  std::erase_if(explanation.guards, is_ignored);
  return explanation;
}

debugger::StepTrace as_shown(const Interpreter& run, debugger::StepTrace trace) {
  return hides_rules(run) ? without_lines(std::move(trace)) : std::move(trace);
}

}  // namespace orrery::script
