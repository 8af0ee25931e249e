// Chooses among etcd's timeout errors, which tell the client whether a leader failure or a lost connection is the
// likely cause.
//   from: etcd server/etcdserver/server.go (parseProposeCtxErr), api/rafthttp/peer_status.go (activeSince)
#include "server/calls/handler_parts.h"

namespace orrery::server {
namespace {

bool quorum_active_before(const Context& context, Nanos start) {
  const VolatileState& memory = context.memory;
  std::size_t active = 0;
  for (const auto& [id, member] : memory.membership.members()) {
    active += id == context.member.id() || active_before(memory, id, start) ? 1U : 0U;
  }
  return active >= memory.membership.members().size() / 2 + 1;
}

Errc likely_cause(const Context& context, const HandlerLane& handler) {
  const VolatileState& memory = context.memory;
  const Settings& settings = context.settings();
  const Nanos start = handler.deadline - settings.calls.request_timeout.value();
  const Nanos lost = memory.leader_since - 2 * settings.raft.election_timeout().value();
  /// True if a leader was elected shortly after the call began.
  if (memory.leader_since != Nanos(0) && start > lost && start < memory.leader_since) {
    return Errc::TimeoutLeaderFail;
  }
  if (memory.seen_leader == NodeId(0)) return Errc::Timeout;
  const bool connected = memory.seen_leader == context.member.id()
                             ? quorum_active_before(context, start)
                             : active_before(memory, memory.seen_leader, start);
  /// Go on only if this member has been connected to the leader (or, as leader, to a quorum) since the call began.
  if (!connected) return Errc::TimeoutConnectionLost;
  return Errc::Timeout;
}

// Raft's Propose returns Go's own error if no leader appears, and etcd passes it on.
// differs: etcd lets a membership change wait until its client's deadline. Orrery ends it after 7 s, like a write.
bool has_found_no_leader(const Context& context, const HandlerLane& handler) {
  if (phase_of(handler) != CallPhase::Propose || !handler.is_of_client()) return false;
  if (!context.has_correction(Correction::UnproposedCallsGetContextError)) return false;
  // A renewal and a downgrade make their proposals on the way, and report the failure themselves.
  return !holds_alternative<RenewCall>(handler.kind) &&
         maintenance_request<rpc::DowngradeRequest>(handler.request) == nullptr;
}

}  // namespace

bool active_before(const VolatileState& memory, NodeId id, Nanos start) {
  const Nanos* since = memory.active_since.find(id);
  return since != nullptr && *since < start;
}

Error why_timed_out(const Context& context, const HandlerLane& handler) {
  if (!has_found_no_leader(context, handler)) return fail(likely_cause(context, handler)).error();
  if (context.release_does(Change::ContextErrorsHaveStatus))
    return {Errc::Timeout, std::string(kContextDeadline)};
  return {Errc::Unmapped, std::string(kContextDeadline)};
}

}  // namespace orrery::server
