// Transport lanes: one for each client's connection; it writes one HTTP/2 frame at a time, as the client's credit
// allows. What it remembers is a Connection of server/http2.h; its number is the client's.
//   used by: the stream lanes (write), member.cc (credit arrives)
//   from: grpc-go internal/transport controlbuf.go (loopyWriter.run, processData)
#pragma once

#include <cstdint>

#include "proto/rpc/rpc.h"
#include "server/lane.h"
#include "server/packet.h"

namespace orrery::server {

Readiness transport_readiness(const ConstContext& look, std::uint64_t client);
void run_transport(Context& context, std::uint64_t client);
// A response of a stream goes to the client's connection: at once if it fits, otherwise frame by frame.
void write_response(Context& context, const Address& client, std::uint64_t stream,
                    rpc::WatchResponse response);
void touch_transport(Context& context, std::uint32_t client);
void receive_credit(Context& context, const Address& client, const WindowUpdate& update);

}  // namespace orrery::server
