// Handles what arrives on a watch stream: which watch a response belongs to, and where that watch would resume.
//
// A response passes two buffers on its way to the application. gRPC keeps what has not been read yet, and returns
// flow-control credit only for what has, so a stalled process makes the member stop sending. clientv3 reads everything
// at once, and keeps it without limit until the application takes it. An application that is merely slow is therefore
// invisible to the member, and runs out of memory instead.
//
//   from: etcd client/v3/watch.go (dispatchEvent, serveSubstream)
#pragma once

#include <cstdint>
#include <optional>

#include "sim/client/commands.h"
#include "sim/client/context.h"

namespace orrery::client {

// If the member has refused the whole stream in a way that makes clientv3 open another, returns why.
std::optional<Setback> take_stream_refusal(ClientContext& context, std::uint32_t from,
                                           const server::WatchAnswer& answer);
// Takes any other answer to its watch. Returns that watch's number if its application now has the response.
std::optional<std::uint64_t> receive_watch_answer(ClientContext& context, std::uint32_t from,
                                                  const server::WatchAnswer& answer);

// ---- A reader that stops

// Makes the watch's process or its application stop reading, or go on.
void pause_watch(ClientContext& context, std::uint64_t number, const PauseWatch& command);
void set_paused(ClientContext& context, std::uint64_t number, bool paused);
// Ends the application's pause, and returns what clientv3 has buffered during it.
Sequence<rpc::WatchResponse> take_buffer(WatchReader& reader);

}  // namespace orrery::client
