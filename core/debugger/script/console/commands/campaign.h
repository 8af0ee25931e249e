// Chooses the actions that make one member's election timeout fire first, for the `campaign` command.
#pragma once

#include <cstdint>

#include "base/result.h"
#include "script/faults/fault_actions.h"
#include "sim/world.h"

namespace orrery::script {

// Ticks the member until it starts an election. An election timeout passes meanwhile, so followers that cannot hear
// their leader are ticked too until their leader lease expires, unless `alone` is set. Otherwise they would ignore the
// vote request, which no real follower does after that much silence.
Result<Actions> campaign_of(const sim::World& world, std::uint32_t member, bool alone);

}  // namespace orrery::script
