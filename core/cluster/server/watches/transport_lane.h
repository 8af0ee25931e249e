// A transport lane writes the HTTP/2 frames of one client connection, one at a time, as flow control allows. Its
// state is an Http2Connection (server/watches/http2.h), and its number is the client's.
//   from: grpc-go internal/transport controlbuf.go (loopyWriter.run, processData)
#pragma once

#include <cstdint>

#include "proto/rpc/rpc.h"
#include "server/simulator/lane.h"
#include "server/simulator/packet.h"

namespace orrery::server {

Readiness transport_readiness(const ConstContext& context, std::uint64_t client);
void transport_loop(Context& context, std::uint64_t client);
// Queues a response on the client's connection, and sends it at once if it fits one frame and the windows.
void write_response(Context& context, const Address& client, std::uint64_t stream,
                    rpc::WatchResponse response);
void touch_transport(Context& context, std::uint32_t client);
void receive_credit(Context& context, const Address& client, const WindowUpdate& update);

}  // namespace orrery::server
