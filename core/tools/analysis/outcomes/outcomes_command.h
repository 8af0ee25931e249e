// Carries out the console's `outcomes` command: it prints a line's map, or searches for a goal and adds the find to the
// scenario.
#pragma once

#include <string>
#include <vector>

#include "analysis/outcomes/fault_search.h"
#include "script/scenario/scenario.h"

namespace orrery::outcomes {

Result<void> run_outcomes_command(scenario::EditableScenario& scenario, script::Interpreter& run,
                                  const script::Arguments& arguments, script::Outcome& outcome);

// Searches, and adds the find's faults to the scenario. `kinds` limits them; empty = all. An error must be that of the
// line with this index; 0 = any.
// requires: follow() has succeeded, and the scenario can be edited
Result<Find> find_outcome(scenario::EditableScenario& scenario, script::Interpreter& run,
                          const std::string& written_goal, std::size_t line,
                          const std::vector<FaultKind>& kinds, const ProgressCallback& progress);
std::string summary_of(const Find& find);

}  // namespace orrery::outcomes
