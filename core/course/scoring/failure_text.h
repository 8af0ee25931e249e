// Explains to a student why a line of a grading scenario failed.
#pragma once

#include <string>

#include "script/console/syntax/command.h"
#include "sim/world.h"

namespace orrery::course {

// Says which condition the line waited for or expected, and what was true instead. For any other line, returns the
// error itself. `world` is the state in which the line stopped.
std::string describe_unmet_goal(const script::Command& command, const std::string& error,
                                const sim::World& world);

}  // namespace orrery::course
