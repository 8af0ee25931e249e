// What entries mean for leases (lease/lessor.h). A grant creates one, a put attaches a key to it, a revocation deletes
// it with its keys, and the first entry of a term makes the new leader keep its time. Every member runs all of this.
//   from: etcd server/lease/lessor.go (Grant, Attach, Revoke, Promote)
#include <vector>

#include "base/safety_rules.h"
#include "server/simulator/bugs.h"
#include "server/writes/apply_parts.h"

namespace orrery::server {

// ---- A grant

Result<rpc::Response> grant_lease(Context& context, const rpc::LeaseGrantRequest& request) {
  VolatileState& memory = context.memory;
  const auto allowed = memory.lessor.may_grant(request.id, request.ttl);
  if (!allowed) return fail(allowed.error());
  rpc::LeaseGrantResponse response;
  response.id = request.id;
  response.ttl = memory.lessor.grant(memory.backend, request.id, request.ttl, context.now());
  return rpc::LeaseResponse(response);
}

// ---- A put or a deletion

// `kv` is the record that was just written. A key belongs to the lease of its latest put, and to no other.
void move_lease(Context& context, const mvccpb::KeyValue& kv) {
  lease::Lessor& lessor = context.memory.lessor;
  if (kv.lease == LeaseId(0) && lessor.items().empty()) return;  // no key has a lease
  if (mvcc::is_tombstone(kv)) {                                  // the record of a deletion
    lessor.attach(kv.key, LeaseId(0));
  } else if (kv.lease != LeaseId(0)) {
    lessor.attach(kv.key, kv.lease);
  } else {
    // The client means this value to stay. If the key kept its old lease, it would vanish when that ends.
    if (follows(SafetyRule::DetachOverwrittenKey)) lessor.attach(kv.key, LeaseId(0));
  }
}

// ---- A revocation, whether a client asked for it or the lease has expired
//
//   list the lease's keys, and begin a write transaction     plan_revocation
//   for each key: delete it                                  revoke_next, once for each
//   erase the lease                                          revoke_next, one last time
//
// The apply loop runs in atomic steps, called phases. It makes one of these calls in each, and keeps the list in
// a RevocationWork in between. Since it is one transaction, no reader sees only some of the keys gone.

ApplyPhase plan_revocation(Context& context, const rpc::InternalRequest& entry) {
  VolatileState& memory = context.memory;
  ApplyLane& lane = memory.apply;
  const auto& request = *lease_request<rpc::LeaseRevokeRequest>(entry.request);
  lane.work = RevocationWork{entry};
  // A revocation that was thought lost, and proposed again, can be in the log twice.
  /// Go on only if the lease exists.
  if (!memory.lessor.leases().contains(request.id)) {
    return refuse(lane, fail(Errc::LeaseNotFound).error());
  }
  std::vector<Blob> keys = memory.lessor.keys_of(request.id);
  /// Bug #6558: each member deletes the keys in an order of its own. That matters if `keys.size()` is above 1.
  if (context.has_bug(Bug::LeaseRevokeUnsorted)) bug_shuffle_keys(context, keys);
  // Nothing else will ever delete these keys, so without this a dead client would hold its lock forever.
  if (follows(SafetyRule::RevokeDeletesKeys)) {
    for (const Blob& key : keys) get<RevocationWork>(lane.work).keys.push_back(key);
  }
  lane.cursor = {};
  lane.cursor.txn = memory.store.begin_write();
  return ApplyPhase::TakeTx;  // which locks the backend, and leads on to revoke_next
}

Writes revoke_next(Context& context, RevocationWork& work) {
  VolatileState& memory = context.memory;
  ApplyLane& lane = memory.apply;
  if (!work.keys.empty()) {
    const Blob key = work.keys.front();
    work.keys.drop_front(1);
    const bool deleted = memory.store.delete_key(memory.backend, lane.cursor.txn, key);
    memory.lessor.attach(key, LeaseId(0));
    if (deleted) note_change(context, lane.cursor.txn.changes.back());
    return Writes::Remain;
  }
  const LeaseId id = lease_request<rpc::LeaseRevokeRequest>(work.entry.request)->id;
  memory.lessor.erase(memory.backend, id);
  touch_renewals(context);  // a renewal that came too late has been waiting for this
  return Writes::Done;
}

// ---- The empty entry that begins a term

// Winning the election is not enough to start the countdowns. Only at this entry has the leader applied every earlier
// grant and checkpoint. The way back needs no entry: the Raft loop demotes the lessor when the member steps down.
void promote_lessor(Context& context) {
  VolatileState& memory = context.memory;
  // A second member with countdowns would miss the renewals, and revoke leases that are alive.
  /// Go on only if this member leads.
  if (!by_rule(SafetyRule::OnlyLeaderExpiresLeases, is_leader(memory))) {
    return;
  }
  memory.lessor.promote(context.now(), context.settings().raft.election_timeout());
}

}  // namespace orrery::server
