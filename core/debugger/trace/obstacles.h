// Finds what a request is waiting for, and whether it may still take effect.
#pragma once

#include <cstddef>
#include <cstdint>

#include "sim/world.h"
#include "trace/blocker.h"
#include "trace/request.h"

namespace orrery::trace {

// One sentence with what the attempt waits for and what stands in its way. `world` is the one at `position`.
Obstacle waits_for(const TracedRequest& request, const RpcAttempt& attempt, const sim::World& world,
                   std::size_t position);
// One sentence with why a running member has no read index yet.
Obstacle read_index_obstacle(const sim::World& world, std::uint32_t member);

// Whether some member may yet apply the attempt, which none has so far.
bool may_still_apply(const TracedRequest& request, const RpcAttempt& attempt,
                     const sim::World& world, std::size_t position);
// Whether the proposal with this request ID may yet be applied. `last` is the highest index that it got in a log, or 0.
bool may_be_committed(const sim::World& world, std::uint64_t id, Index last);
bool is_yet_to_be_proposed(const sim::World& world, std::uint32_t client, std::uint64_t call);
// Whether a running member's log or a message still holds the proposal with this request ID.
bool is_proposal_alive(const sim::World& world, std::uint64_t request_id);

// Returns a member that has committed another entry where this attempt's was, or 0.
std::uint32_t superseded_on(const RpcAttempt& attempt, const sim::World& world,
                            std::size_t position);

}  // namespace orrery::trace
