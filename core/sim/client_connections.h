// Lets the world notice that a step has changed what the clients' connections to a member would find.
//
//   in: client_connections.cc
#pragma once

#include <cstdint>

#include "server/member.h"

namespace orrery::sim {

// A number from 0 to 3 that tells whether the member is down, stalled, without a leader, or serving.
std::uint64_t endpoint_state(const server::Member& member);

}  // namespace orrery::sim
