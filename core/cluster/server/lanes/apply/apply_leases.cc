// Applies what entries mean for leases: a grant creates one, a key joins or leaves it, a revocation deletes its keys,
// and a new leader starts to keep its time.
//   from: etcd server/lease/lessor.go (Grant, Attach, Revoke, Promote)
#include <vector>

#include "base/safety_rules.h"
#include "server/bugs.h"
#include "server/lanes/apply/apply_parts.h"

namespace orrery::server {

// A grant is proposed like a put, so every member stores the lease. Only the primary lessor starts its time.
Result<rpc::Response> grant_lease(Context& context, const rpc::LeaseGrantRequest& request) {
  VolatileState& memory = context.memory;
  const auto allowed = memory.lessor.may_grant(request.id, request.ttl);
  if (!allowed) return fail(allowed.error());
  rpc::LeaseGrantResponse out;
  out.id = request.id;
  out.ttl = memory.lessor.grant(memory.backend, request.id, request.ttl, context.now());
  return rpc::LeaseResponse(out);
}

// A key belongs to the lease of its latest put.
void move_lease(Context& context, const mvccpb::KeyValue& kv) {
  lease::Lessor& lessor = context.memory.lessor;
  if (kv.lease == LeaseId(0) && lessor.items().empty()) return;
  // A key that stayed attached after a put without a lease would be deleted when that lease ends (etcd's put).
  const bool drops_lease = kv.lease == LeaseId(0) && !mvcc::is_tombstone(kv);
  if (drops_lease && !follows(SafetyRule::DetachOverwrittenKey)) return;
  lessor.attach(kv.key, mvcc::is_tombstone(kv) ? LeaseId(0) : kv.lease);
}

// Deletes the lease's keys in one transaction and in key order, so that every member writes the same records.
ApplyPhase plan_revocation(Context& context, const rpc::LeaseRevokeRequest& request) {
  VolatileState& memory = context.memory;
  ApplyLane& lane = memory.apply;
  /// Go on only if the lease exists.
  if (memory.lessor.find(request.id) == nullptr) {
    return refuse(lane, fail(Errc::LeaseNotFound).value());
  }
  lane.work = ApplyLane::Work::Revocation;
  lane.keys = {};
  std::vector<Blob> keys = memory.lessor.keys_of(request.id);
  /// Bug: TODO. Shows `keys.size()`.
  if (context.has_bug(Bug::LeaseRevokeUnsorted)) bug_shuffle_keys(context, keys);
  // Nothing else ever deletes these keys, so a dead client would hold its lock forever (etcd's lessor.Revoke).
  if (!follows(SafetyRule::RevokeDeletesKeys)) keys.clear();
  for (const Blob& key : keys) lane.keys.push_back(key);
  lane.txn = {};
  lane.txn.txn = memory.store.begin_write();
  return ApplyPhase::TakeTx;
}

// Deletes the next key of the revoked lease, and after the last one the lease itself.
Writes revoke_next(Context& context) {
  VolatileState& memory = context.memory;
  ApplyLane& lane = memory.apply;
  if (!lane.keys.empty()) {
    const Blob key = lane.keys.front();
    lane.keys.drop_front(1);
    const bool deleted = memory.store.delete_key(memory.backend, lane.txn.txn, key);
    memory.lessor.attach(key, LeaseId(0));
    if (deleted) note_change(context, lane.txn.txn.changes.back());
    return Writes::Remain;
  }
  const auto& lease = get<rpc::LeaseRequest>(lane.request.request);
  memory.lessor.erase(memory.backend, get<rpc::LeaseRevokeRequest>(lease).id);
  touch_renewals(context);
  return Writes::Done;
}

// A term begins with an empty entry. Once the leader applies it, it has every earlier lease and can keep their time.
void promote_lessor(Context& context) {
  VolatileState& memory = context.memory;
  // Renewals do not go through the log. A second member that counted time would miss them (etcd's lessor.Promote).
  /// Go on only if this member leads.
  if (!by_rule(SafetyRule::OnlyLeaderExpiresLeases, is_leader(memory))) {
    return;
  }
  memory.lessor.promote(context.now(), context.settings().raft.election_timeout());
}

}  // namespace orrery::server
