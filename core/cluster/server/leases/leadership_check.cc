// Keeps a leader that has been replaced from renewing a lease, which its successor would expire regardless.
//   from: etcd server/etcdserver/server.go (ensureLeadership)
#include "server/calls/handler_parts.h"

namespace orrery::server {
namespace {

bool is_leader_to_check(const Context& context) {
  /// Bug #15247: the leadership is not checked.
  if (context.has_bug(Bug::RevokeWithoutLeadershipCheck)) return false;
  return is_leader(context.memory);
}

// Reports whether the server still considers itself the leader although Raft already knows of another.
bool was_replaced(const Context& context) {
  if (!context.has_correction(Correction::DeposedLeaderRefusesRenewals)) return false;
  return is_leader_to_check(context) && !context.memory.raft.is_leader();
}

}  // namespace

// A leader whose Raft loop has stalled may have been replaced, which a linearizable read finds out.
bool must_confirm_leadership(const Context& context, const HandlerLane& handler) {
  if (!context.has_correction(Correction::StalledLeaderConfirmsRenewals)) return false;
  const RaftLane& lane = context.memory.raft_lane;
  const bool is_stalled = lane.phase != RaftLane::Phase::TakeReady &&
                          context.now() > lane.taken_at + 3 * context.settings().raft.tick.value();
  const bool is_confirmed = handler.woken;  // by the read loop, since the call was first admitted
  return is_stalled && handler.is_of_client() && !is_confirmed && is_leader_to_check(context);
}

Error not_primary() {
  return {Errc::Unmapped, "not a primary lessor"};
}

std::optional<Error> why_too_late(const Context& context, const HandlerLane& handler) {
  if (context.now() >= handler.deadline) return fail(Errc::Timeout).error();
  if (was_replaced(context)) return not_primary();
  return std::nullopt;
}

}  // namespace orrery::server
