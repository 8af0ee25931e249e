// Carries out the console's `outcomes` command: it prints a line's map, or searches for a goal and adds the find to the
// scenario.
#pragma once

#include "script/scenario/scenario.h"

namespace orrery::outcomes {

Result<void> run_outcomes_command(scenario::EditableScenario& scenario, script::Interpreter& run,
                                  const script::Arguments& arguments, script::Outcome& outcome);

}  // namespace orrery::outcomes
