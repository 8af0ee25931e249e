// Replays a timeline on a private copy of the world. Each step is performed again, except that the timeline's
// checkpoint is reused after a start from a large disk, which would take seconds.
#pragma once

#include <cstddef>

#include "sim/timeline.h"

namespace orrery::sim {

// Advances `world` by the step at `position` of the timeline's branch.
// requires: position < length
void walk_on(const Timeline& timeline, std::size_t position, World& world);

// Reports whether the action reads a large store. `world` may be from before or after it.
bool reads_large_store(const World& world, const Action& action);

}  // namespace orrery::sim
