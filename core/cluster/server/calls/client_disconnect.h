// Ends a call or a watch stream whose client has gone.
#pragma once

#include <cstdint>

#include "server/member.h"

namespace orrery::server {

// Ends a call whose client's deadline has passed. gRPC sends the deadline with the request, so the member needs no
// message to learn of it. Returns true if the call was still waiting to be proposed, and now never will be.
bool expire_call(Member& member, const Address& client, std::uint64_t call);
// Handles a client's message that cancels a call or closes a stream.
void receive_reset(Context& context, const Address& client, const CallReset& reset);
// requires: the stream is closing, and the watch mutex is free
void close_stream(Context& context, std::uint64_t no);

}  // namespace orrery::server
