// Ends a call whose client's deadline has passed. gRPC sends the deadline with the request, so the member needs no
// message to learn of it.
#pragma once

#include <cstdint>

#include "server/member.h"

namespace orrery::server {

// Returns true if the call was still waiting to be proposed, and now never will be.
bool expire_call(Member& member, const Address& client, std::uint64_t call);

}  // namespace orrery::server
