#include "sim/client/streams/flow_control.h"

#include <utility>

#include "proto/codec.h"
#include "server/watches/http2.h"
#include "sim/client/streams/watch_stream.h"

namespace orrery::client {

namespace {

// The size of an HTTP/2 WINDOW_UPDATE frame.
constexpr std::uint64_t kUpdateBytes = 13;

}  // namespace

void describe_window(ClientContext& context, const Watch& watch, server::WatchCall& call) {
  WatchCost& traffic = context.client.new_traffic;
  WatchConnection& connection = context.client.watch_connections.at_or_new(watch.via);
  if (!connection.open) {
    connection.open = true;
    connection.window = watch.window;
    connection.frame = watch.frame;
    ++traffic.connections;
    ++traffic.opened;
  }
  call.window = connection.window;
  call.frame = connection.frame;
  call.small_buffers = watch.small_buffers;
  ++traffic.requests;
  traffic.bytes_sent +=
      server::kFrameHead + server::kMessageHead + rpc::encode(call.request).size();
}

void take_bytes(ClientContext& context, Watch& watch, std::uint64_t bytes) {
  context.client.new_traffic.bytes_received += server::kFrameHead + bytes;
  std::uint64_t& taken = context.client.watch_connections.at_or_new(watch.via).taken;
  taken += bytes;
  if (taken >= static_cast<std::uint64_t>(server::kConnectionWindow) / 4) {
    context.client.new_traffic.bytes_sent += kUpdateBytes;
    context.send(watch.via, server::WindowUpdate{.stream = 0, .bytes = std::exchange(taken, 0)});
  }
  (watch.paused ? watch.held_bytes : watch.read_bytes) += bytes;
  give_credit(context, watch);
}

// The flow-control window belongs to the stream, so the bytes read by all of its watches count together.
void give_credit(ClientContext& context, const Watch& watch) {
  const WatchConnection* connection = context.client.watch_connections.find(watch.via);
  if (connection == nullptr) return;
  std::uint64_t read = 0;
  for (const std::uint64_t number : watches_on(context.client, watch.stream)) {
    read += context.client.watches.find(number)->read_bytes;
  }
  const std::uint32_t window = watch.small_buffers ? server::kSmallWindow : connection->window;
  if (read == 0 || read < window / 4) return;
  for (const std::uint64_t number : watches_on(context.client, watch.stream)) {
    if (context.client.watches.find(number)->read_bytes != 0) context.watch(number).read_bytes = 0;
  }
  context.client.new_traffic.bytes_sent += kUpdateBytes;
  const server::WindowUpdate update{.stream = watch.stream, .bytes = read};
  context.send(watch.via, update);
}

void on_data_frame(ClientContext& context, std::uint32_t from, const server::DataFrame& frame) {
  for (const std::uint64_t number : watches_on(context.client, frame.stream)) {
    if (context.client.watches.find(number)->via != from) continue;
    return take_bytes(context, context.watch(number), frame.bytes);
  }
}

void close_watch_connection(ClientContext& context, std::uint32_t member) {
  WatchConnection* connection = context.client.watch_connections.edit(member);
  if (connection == nullptr || !connection->open) return;
  connection->open = false;
  connection->taken = 0;
  --context.client.new_traffic.connections;
}

WatchCost& WatchCost::operator+=(const WatchCost& other) {
  connections += other.connections;
  opened += other.opened;
  requests += other.requests;
  bytes_sent += other.bytes_sent;
  bytes_received += other.bytes_received;
  events += other.events;
  lost += other.lost;
  return *this;
}

}  // namespace orrery::client
