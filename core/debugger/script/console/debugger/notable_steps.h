// Implements `step notable` and `back notable`, which move to the nearest notable event in either direction
// (narration::is_notable). Both stop at the same steps, whether they are new or recorded.
#pragma once

#include "script/console/interpreter.h"

namespace orrery::script {

// Follows the recorded steps, and then makes new ones. Returns false, without moving, if no notable event is coming.
Result<bool> step_to_notable(Interpreter& on);
// Stops at the start of the run if there is no earlier notable event.
Result<void> back_to_notable(Interpreter& on);

}  // namespace orrery::script
