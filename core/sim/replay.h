// Walk replays a timeline on a private copy of the world. It performs each step again, except that it reuses the
// timeline's checkpoint after a start from a large disk, which would take seconds.
#pragma once

#include <cstddef>

#include "sim/timeline.h"

namespace orrery::sim {

// From the world at `position` of the timeline's branch to the next one. requires: position < length
void walk_on(const Timeline& timeline, std::size_t position, World& world);

// Does the action read a large store? `world` is that before it, or behind it.
bool reads_large_store(const World& world, const Action& action);

}  // namespace orrery::sim
