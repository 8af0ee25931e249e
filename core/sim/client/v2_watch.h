// Implements an etcd v2 watch client, which long-polls repeatedly and rereads everything when its index has left the
// event history.
//   from: etcd client v2 keys.go (httpWatcher.Next)
#pragma once

#include <cstdint>
#include <string_view>

#include "sim/client/context.h"

namespace orrery::client {

void close_poll(ClientContext& context, std::string_view name);
// Retries each of the member's polls at the next endpoint, and gives up if none is reachable.
void poll_connection_lost(ClientContext& context, std::uint32_t from);

}  // namespace orrery::client
