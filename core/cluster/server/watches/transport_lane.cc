#include "server/watches/transport_lane.h"

#include "base/assert.h"
#include "base/condition_trace.h"
#include "base/text.h"
#include "server/context.h"

namespace orrery::server {
namespace {

// Rechecks the stream's send loop, which may be waiting for room in the write quota.
void touch_stream_of_client(Context& context, const Address& client, std::uint64_t stream) {
  const std::uint64_t* no = context.memory.stream_numbers.find(std::pair(client, stream));
  if (no != nullptr) context.member.touch_stream(*no);
}

void send_frame(Context& context, std::uint32_t client, Frame frame) {
  Packet packet{member_address(context.member.no()), client_address(client), Channel::Calls, {}};
  if (frame.response) {
    packet.payload = WatchAnswer{
        .stream = frame.stream, .response = *std::move(frame.response), .bytes = frame.bytes};
  } else {
    packet.payload = DataFrame{.stream = frame.stream, .bytes = frame.bytes};
  }
  context.effects.send(std::move(packet));
}

}  // namespace

void touch_transport(Context& context, std::uint32_t client) {
  context.member.touch({.kind = LaneKind::Transport, .no = client, .choice = 0});
}

void write_response(Context& context, const Address& client, std::uint64_t stream,
                    rpc::WatchResponse response) {
  Http2Connection* connection = context.memory.connections.edit(client.no);
  check(connection != nullptr, "a stream has its connection");
  connection->write(stream, std::move(response));
  const ConditionTrace untraced(nullptr);  // only transport_readiness explains flow control
  if (connection->is_immediate(stream)) {
    send_frame(context, client.no, connection->take_frame());
  } else {
    touch_transport(context, client.no);
  }
}

Readiness transport_readiness(const ConstContext& context, std::uint64_t client) {
  const Http2Connection* connection =
      context.memory.connections.find(static_cast<std::uint32_t>(client));
  /// Go on only if the connection is open.
  if (connection == nullptr) return kBlocked;
  return ready_if(connection->has_frame());
}

void transport_loop(Context& context, std::uint64_t client) {
  const auto no = static_cast<std::uint32_t>(client);
  Http2Connection* connection = context.memory.connections.edit(no);
  check(connection != nullptr, "the connection is open");
  const ConditionTrace untraced(nullptr);  // transport_readiness has already chosen the stream
  Frame frame = connection->take_frame();
  context.note("writes a frame of {} bytes of stream {} to c{}{}", frame.bytes, frame.stream, no,
               frame.response ? ", the last of its message" : "");
  touch_stream_of_client(context, client_address(no), frame.stream);
  touch_transport(context, no);
  send_frame(context, no, std::move(frame));
}

void receive_credit(Context& context, const Address& client, const WindowUpdate& update) {
  Http2Connection* connection = context.memory.connections.edit(client.no);
  if (connection == nullptr) return;
  connection->credit(update.stream, update.bytes);
  touch_transport(context, client.no);
}

}  // namespace orrery::server
