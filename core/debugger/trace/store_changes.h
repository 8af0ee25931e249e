// Decides from what a store really changed whether a write took effect, and whether a read was stale. The shape of a
// request cannot tell: a delete may find no key, and a revocation names none of the keys that it deletes.
#pragma once

#include <cstdint>

#include "sim/world.h"

namespace orrery::trace {

// Whether the request with this response has changed anything. A put always has, but a delete only if it found a key.
bool has_changed_state(const rpc::Response& response);
// Whether the lane has just made the changes of its entry visible.
bool has_changed_state(const server::ApplyLane& lane);

// A read is stale if it lacks a change of its keys, although a client had been told of that revision or a later one
// before the read began. Returns the revision of the newest such change, or 0 if the call is no stale read.
std::int64_t revision_missed_by(const sim::World& world, const client::Call& call);

}  // namespace orrery::trace
