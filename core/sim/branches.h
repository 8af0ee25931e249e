// Finds the common prefix of two timeline branches, and the command line that a step belongs to. Caches that are
// indexed by timeline position use it to stay valid across a branch switch.
#pragma once

#include <cstddef>

#include "sim/timeline.h"

namespace orrery::sim {

// The last position that the two branches have in common.
std::size_t common_past(const Timeline& timeline, BranchId a, BranchId b);

// Reports whether the step that led to this position of the current branch is the first step of a user's command.
// requires: 1 <= position <= length
bool begins_line(const Timeline& timeline, std::size_t position);

}  // namespace orrery::sim
