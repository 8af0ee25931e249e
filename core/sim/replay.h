// Walk: along a timeline once more, on a world of one's own.
//   used by: whoever tells, draws or judges what has happened    uses: timeline.h
//   ideas:   a step is performed again. But a start from a large disk takes seconds: the timeline keeps the world
//            behind it, and that is taken.
#pragma once

#include <cstddef>

#include "sim/timeline.h"

namespace orrery::sim {

// From the world at `position` of the timeline's branch to the next one. requires: position < length
void walk_on(const Timeline& timeline, std::size_t position, World& world);

// Does the action read a large store? `world` is that before it, or behind it.
bool reads_large_store(const World& world, const Action& action);

}  // namespace orrery::sim
