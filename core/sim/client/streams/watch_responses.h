// Handles what arrives on a watch stream: which watch a response belongs to, and where that watch would resume.
//
// A response passes two buffers on its way to the application. gRPC keeps what has not been read yet, and returns
// flow-control credit only for what has, so a stalled process makes the member stop sending. clientv3 reads everything
// at once, and keeps it without limit until the application takes it. An application that is merely slow is therefore
// invisible to the member, and runs out of memory instead.
//   in: watch_responses.cc, flow_control.cc
//   from: etcd client/v3/watch.go (dispatchEvent, serveSubstream)
#pragma once

#include <cstdint>

#include "sim/client/commands.h"
#include "sim/client/context.h"

namespace orrery::client {

// The stream's watches resume at another member.
void refused_by_learner(ClientContext& context, std::uint32_t from, std::uint64_t stream);

// Makes the watch's process or its application stop reading, or go on.
void pause_watch(ClientContext& context, std::uint64_t number, const PauseWatch& command);
void set_paused(ClientContext& context, std::uint64_t number, bool paused);
// Ends the application's pause, and returns what the client library buffered during it.
Sequence<rpc::WatchResponse> take_buffer(Watch& watch);

// ---- Flow control

// Accounts for bytes received on a stream. They count toward the connection's flow-control credit at once, and toward
// the stream's only when the program reads them.
void take_bytes(ClientContext& context, Watch& watch, std::uint64_t bytes);
void give_credit(ClientContext& context, const Watch& watch);
void close_watch_connection(ClientContext& context, std::uint32_t member);

}  // namespace orrery::client
