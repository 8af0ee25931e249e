// Explains to a student why a line of a grading scenario failed.
#pragma once

#include <string>

#include "script/console/interpreter.h"
#include "script/console/syntax/command.h"

namespace orrery::course {

// Says which condition the line waited for or expected, and what was true instead. For any other line, returns the
// error itself. The run's cursor is where the line stopped.
std::string describe_unmet_goal(const script::Command& command, const std::string& error,
                                const script::Interpreter& run);

}  // namespace orrery::course
