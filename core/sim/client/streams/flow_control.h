// HTTP/2's flow control: how a reader that stops makes the member stop sending.
//
// A member may send only as many bytes as the client has given it credit for, on each stream and on the connection as
// a whole. gRPC returns the connection's credit as soon as the bytes arrive, so one stalled stream does not block the
// others. It returns a stream's credit only when the bytes have been read. Either goes out in a WINDOW_UPDATE frame,
// once a quarter of the window has been used.
//
//   from: grpc-go internal/transport flowcontrol.go (inFlow, trInFlow)
#pragma once

#include <cstdint>

#include "sim/client/context.h"

namespace orrery::client {

// Tells the member the sizes of the window and of a frame, in a request that is about to be sent.
void describe_window(ClientContext& context, const Watch& watch, server::WatchCall& call);
// Accounts for bytes that have arrived on the watch's stream.
void take_bytes(ClientContext& context, Watch& watch, std::uint64_t bytes);
// Returns the stream's credit, if enough has been read.
void give_credit(ClientContext& context, const Watch& watch);
// Bytes have arrived that complete no response yet.
void on_data_frame(ClientContext& context, std::uint32_t from, const server::DataFrame& frame);
void close_watch_connection(ClientContext& context, std::uint32_t member);

}  // namespace orrery::client
