// The way into a member. receive(), at the end, hands each arriving packet to the code that handles it. A peer's
// message goes straight into Raft. A call only starts a handler lane, and a new watch stream its two lanes, which the
// simulator then runs like any other.
//   from: etcd server/etcdserver/server.go (Process), v3_server.go
#include <utility>

#include "server/calls/client_disconnect.h"
#include "server/context.h"
#include "server/simulator/failpoints.h"
#include "server/watches/v2_watch.h"

namespace orrery::server {
namespace {

// -- A call

void on_call(Context& context, const Packet& packet, const CallRequest& request) {
  const std::uint64_t no = context.memory.next_handler++;
  HandlerLane handler;
  handler.client = packet.from;
  handler.call = request.call;
  handler.request = request.request;
  handler.token = request.token;
  handler.kind = kind_of_call(request.request);
  if (request.timeout != Nanos(0))
    handler.client_deadline = context.now() + request.timeout.value();
  // While the port is closed, the call waits for as long as its client keeps trying to connect.
  if (!context.memory.client_port.is_open && handler.is_of_client()) {
    handler.deadline = handler.client_deadline.value_or(
        context.now() + context.settings().calls.client_timeout.value());
  }
  // A token that another member has issued is unknown here until the entry of that login is applied.
  const auto issued_at = auth::token_index(request.token);
  if (issued_at && Index(*issued_at) > context.memory.applied) {
    context.memory.waiting_for_apply.push_back(no);
  }
  context.memory.handlers.put(no, std::move(handler));
  context.touch_handler(no);
}

// -- A request on a watch stream

// The first stream of a client opens its connection.
void open_connection(Context& context, std::uint32_t client, const WatchCall& call) {
  if (context.memory.connections.contains(client)) return;
  Http2Settings settings;
  if (call.window != 0) settings.window = call.window;
  if (call.frame != 0) settings.frame = call.frame;
  context.memory.connections.put(client, Http2Connection(settings));
}

bool refuses_as_learner(const Context& context) {
  if (!context.has_correction(Correction::LearnersRefuseWatches)) return false;
  return context.memory.membership.is_learner(context.member.id());
}

// What etcd's gRPC interceptor checks before it opens a stream.
std::optional<Errc> stream_refusal(const Context& context, const WatchCall& call) {
  if (refuses_as_learner(context)) return Errc::NotForLearner;
  if (call.needs_leader && has_lost_leader(context.memory)) return Errc::NoLeader;
  return std::nullopt;
}

// Returns the member's number for the new stream.
std::uint64_t open_watch_stream(Context& context, const Address& client, const WatchCall& call) {
  VolatileState& memory = context.memory;
  const std::uint64_t no = memory.next_stream++;
  memory.stream_numbers.put({client, call.stream}, no);
  StreamLane lane;
  lane.client = client;
  lane.client_stream = call.stream;
  lane.token = call.token;
  lane.needs_leader = call.needs_leader;
  lane.stream.id = watch::StreamId(no);
  open_progress_ticker(context, lane);
  memory.streams.put(no, std::move(lane));
  memory.watches.open_stream(watch::StreamId(no));
  if (call.small_buffers) memory.watches.shrink_channel(watch::StreamId(no));
  memory.connections.edit(client.no)->open(call.stream, call.small_buffers);
  return no;
}

void on_watch_call(Context& context, const Packet& packet, const WatchCall& call) {
  VolatileState& memory = context.memory;
  const std::uint64_t* known = memory.stream_numbers.find(std::pair{packet.from, call.stream});
  const std::optional<Errc> refusal =
      known == nullptr ? stream_refusal(context, call) : std::nullopt;
  if (refusal) return send_stream_error(context, packet.from, call.stream, *refusal);
  open_connection(context, packet.from.no, call);
  const std::uint64_t no =
      known != nullptr ? *known : open_watch_stream(context, packet.from, call);
  if (memory.streams.find(no)->closing) return;
  memory.streams.edit(no)->inbox.push_back(call.request);
  memory.waiting_streams.put(no, true);
  context.member.touch_stream(no);
}

// -- Any packet

void receive(Context& context, const Packet& packet) {
  if (const auto* message = get_if<raftpb::Message>(&packet.payload)) {
    // Despite its name, this failpoint makes etcd's stream reader drop every message.
    if (failpoint_error(context, "raftDropHeartbeat")) return;
    receive_raft(context, packet.from.no, *message);
  } else if (const auto* request = get_if<CallRequest>(&packet.payload)) {
    on_call(context, packet, *request);
  } else if (const auto* call = get_if<WatchCall>(&packet.payload)) {
    on_watch_call(context, packet, *call);
  } else if (const auto* answer = get_if<CallAnswer>(&packet.payload)) {
    receive_peer_answer(context, packet.from, *answer);
  } else if (const auto* reset = get_if<CallReset>(&packet.payload)) {
    receive_reset(context, packet.from, *reset);
  } else if (const auto* update = get_if<WindowUpdate>(&packet.payload)) {
    receive_credit(context, packet.from, *update);
  } else if (const auto* post = get_if<CopyOnWrite<SnapshotPost>>(&packet.payload)) {
    receive_snapshot(context, packet.from, *post);
  } else if (const auto* reply = get_if<SnapshotReply>(&packet.payload)) {
    receive_snapshot_reply(context, *reply);
  } else if (const auto* poll = get_if<v2watch::V2WatchRequest>(&packet.payload)) {
    receive_v2_watch(context, packet.from, *poll);
  } else if (const auto* notice = get_if<RemovedNotice>(&packet.payload)) {
    receive_removed(context, *notice);
  } else if (holds_alternative<ConnectionReset>(packet.payload)) {
    receive_loss(context, packet.from);
  } else if (const auto* made = get_if<ConnectionMade>(&packet.payload)) {
    receive_connection(context, packet.from, made->member);
  }
}

}  // namespace

void deliver(Effects& effects, Member& member, const Packet& packet) {
  Context context(effects, member);
  try {
    receive(context, packet);
  } catch (const raft::Panic& panic) {
    effects.panic(panic.text);
  }
}

}  // namespace orrery::server
