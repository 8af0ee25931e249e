// Handles a client canceling a call or closing a watch stream.
//   differs: etcd ends a canceled linearizable read at once; Orrery awaits the read index, then drops the response.
//   from: grpc-go internal/transport/http2_server.go (handleRSTStream); etcd server/etcdserver/api/v3rpc/watch.go
//         (serverWatchStream.close)
#include "server/calls/client_disconnect.h"

#include <algorithm>

#include "server/calls/handler_parts.h"
#include "server/context.h"

namespace orrery::server {
namespace {

// Reports whether the handler is only waiting, so that canceling its call can end it at once.
bool is_cancelable(CallPhase phase) {
  switch (phase) {
    case CallPhase::Propose:
    case CallPhase::WaitApply:
    case CallPhase::WaitRevoked:
    case CallPhase::Forward:
    case CallPhase::WaitPeer:
    case CallPhase::WaitLeader: return true;
    case CallPhase::Admit:
    case CallPhase::CatchUp:
    case CallPhase::WaitRead:
    case CallPhase::Serve:
    case CallPhase::Read:
    case CallPhase::CheckPassword:
    case CallPhase::Confirm:
    case CallPhase::Renew:
    case CallPhase::Refresh:
    case CallPhase::Defrag:
    case CallPhase::SnapshotCommit:
    case CallPhase::SnapshotSend:
    case CallPhase::Answer: return false;
  }
  return false;
}

// An entry that the call has already proposed is still applied.
void cancel_call(Context& context, const Address& client, std::uint64_t call) {
  VolatileState& memory = context.memory;
  for (const auto& [no, known] : memory.handlers) {
    if (known.client != client || known.call != call) continue;
    if (!is_cancelable(phase_of(known))) return;
    if (phase_of(known) == CallPhase::WaitApply) memory.waiters.erase(known.request_id);
    return cancel_handler(context.member, no, Errc::Canceled);
  }
}

}  // namespace

bool expire_call(Member& member, const Address& client, std::uint64_t call) {
  const Behavior& behavior = member.behavior();
  if (!behavior.has_correction(Correction::ExpiredCallsAreNotProposed)) return false;
  for (const auto& [no, known] : member.running().handlers) {
    if (known.client != client || known.call != call || phase_of(known) != CallPhase::Propose)
      continue;
    cancel_handler(member, no, Errc::Timeout);
    return true;
  }
  return false;
}

void receive_reset(Context& context, const Address& client, const CallReset& reset) {
  if (!reset.is_watch) return cancel_call(context, client, reset.number);
  VolatileState& memory = context.memory;
  const std::uint64_t* known = memory.stream_numbers.find(std::pair(client, reset.number));
  if (known == nullptr) return;
  const std::uint64_t no = *known;
  memory.streams.edit(no)->closing = true;
  memory.waiting_streams.put(no, true);
  context.member.touch_stream(no);
}

void close_stream(Context& context, std::uint64_t no) {
  VolatileState& memory = context.memory;
  // If one of its watchers is a victim that is being retried, the next step tries again.
  if (!memory.watches.close_stream(watch::StreamId(no))) return;
  const StreamLane& lane = *memory.streams.find(no);
  const Address client = lane.client;
  const std::uint64_t stream = lane.client_stream;
  memory.waiting_streams.erase(no);
  memory.stream_numbers.erase(std::pair(client, stream));
  memory.streams.erase(no);
  Http2Connection* connection = memory.connections.edit(client.no);
  connection->close(stream);
  if (connection->streams().empty()) memory.connections.erase(client.no);
  touch_transport(context, client.no);
}

}  // namespace orrery::server
