// Finds where two worlds differ. It walks the same field lists as the digests do, so it misses no part of a member.
#pragma once

#include <optional>

#include "sim/world.h"
#include "why/answer.h"

namespace orrery::explain {

// The most telling difference between the members or, failing that, the messages in flight. It sets the member, the
// path and the two values.
std::optional<StateDifference> find_state_difference(const sim::World& here,
                                                     const sim::World& with_fix);

}  // namespace orrery::explain
