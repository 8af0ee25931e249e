// Explains to a student why a line of a grading scenario failed.
#pragma once

#include <string>

#include "script/language/command.h"
#include "sim/world.h"

namespace orrery::lab {

// "this wasn't reached: n1 leads. Leader is none." Of a line that waits for nothing, or expects nothing, the error
// itself. `world`: where the line stopped
std::string missed_words(const lang::Command& command, const std::string& error,
                         const sim::World& world);

}  // namespace orrery::lab
