// Carries out the console's `scenario` command, which the Scenario panel uses too.
#pragma once

#include <string>

#include "script/scenario/scenario.h"

namespace orrery::scenario {

Result<void> run_scenario_command(EditableScenario& scenario, script::Interpreter& run,
                                  const script::Arguments& arguments, script::Outcome& outcome);

// Brings the lines and their results up to date. Errors: Budget, if the user has stopped it.
Result<void> catch_up(EditableScenario& scenario, script::Interpreter& run);
// The numbered lines with their results. requires: catch_up() has succeeded
std::string listing(const EditableScenario& scenario, const script::Interpreter& run);

}  // namespace orrery::scenario
