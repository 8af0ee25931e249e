// What can keep an entry from the store: an alarm, or a missing permission. And the quota, which cannot.
//
// Alarms and permissions are replicated state, so every member judges an entry alike. The size of the backend's file is
// not: it depends on each member's free pages. A member that finds an entry over its quota therefore applies it all the
// same, and proposes a NOSPACE alarm. From the alarm's entry on, all members refuse further puts.
//
//   from: etcd server/etcdserver/apply (corrupt.go, apply.go: applierV3Capped, quotaApplierV3), server/storage/quota.go
#include <algorithm>

#include "mvcc/request.h"
#include "server/simulator/bugs.h"
#include "server/writes/apply_parts.h"

namespace orrery::server {

bool is_grant(const rpc::Request& request) {
  return lease_request<rpc::LeaseGrantRequest>(request) != nullptr;
}

// -- Alarms and permissions

namespace {

bool is_blocked_when_corrupt(const rpc::Request& request) {
  return is_kv(request) || is_grant(request) ||
         lease_request<rpc::LeaseRevokeRequest>(request) != nullptr;
}

bool is_put_op(const rpc::RequestOp& op) {
  return holds_alternative<rpc::PutRequest>(op.request);
}

// Deletes and compactions stay allowed, since they are the way to make room.
bool takes_space(const Context& context, const rpc::Request& request) {
  if (holds_alternative<rpc::PutRequest>(request) || is_grant(request)) return true;
  const auto* txn = get_if<rpc::TxnRequest>(&request);
  if (txn == nullptr) return false;
  if (context.release_does(Change::NestedPutsHitNoSpace)) return mvcc::has_put(*txn);
  return std::ranges::any_of(txn->success, is_put_op) ||
         std::ranges::any_of(txn->failure, is_put_op);
}

}  // namespace

Result<void> may_apply(const Context& context, const rpc::InternalRequest& request) {
  const Alarms& alarms = context.memory.alarms;
  if (is_blocked_when_corrupt(request.request)) {
    /// Go on only if no CORRUPT alarm is active.
    if (alarms.any(rpc::AlarmType::Corrupt)) return fail(Errc::CorruptCluster);
  }
  if (takes_space(context, request.request)) {
    /// Go on only if no NOSPACE alarm is active.
    if (alarms.any(rpc::AlarmType::NoSpace)) return fail(Errc::NoSpace);
  }
  /// Bug #11689: an older member revokes a lease without the check that a newer one makes.
  if (context.has_bug(Bug::LeaseRevokeWithoutRootToken) &&
      bug_revokes_unchecked(context, request.request)) {
    return {};
  }
  /// Bug #22386: since an alarm, the entry is applied whatever `request.username` may do.
  if (context.has_bug(Bug::AlarmDropsAuthChecks) && alarms.have_dropped_auth_checks()) return {};
  const auth::AuthInfo user{.username = request.username, .revision = request.auth_revision};
  return authorize_entry(context, user, request.request);
}

// -- The quota. A cost is etcd's estimate of the bytes that a request adds.

namespace {

std::int64_t put_cost(const rpc::PutRequest& put) {
  return 256 + static_cast<std::int64_t>(put.key.size() + put.value.size());
}

// The more expensive branch counts, whichever will be taken.
std::int64_t txn_cost(const Context& context, const rpc::TxnRequest& txn) {
  std::int64_t max_cost = 0;
  for (const auto* branch : {&txn.success, &txn.failure}) {
    std::int64_t cost = 0;
    for (const rpc::RequestOp& op : *branch) {
      if (const auto* put = get_if<rpc::PutRequest>(&op.request)) cost += put_cost(*put);
      const auto* nested = get_if<rpc::TxnRequest>(&op.request);
      if (context.release_does(Change::NestedPutsCountTowardQuota) && nested != nullptr) {
        cost += txn_cost(context, *nested);
      }
    }
    max_cost = std::max(max_cost, cost);
  }
  return max_cost;
}

std::int64_t request_cost(const Context& context, const rpc::Request& request) {
  if (const auto* put = get_if<rpc::PutRequest>(&request)) return put_cost(*put);
  if (const auto* txn = get_if<rpc::TxnRequest>(&request)) return txn_cost(context, *txn);
  return is_grant(request) ? 64 : 0;
}

}  // namespace

bool fits_quota(const Context& context, const rpc::Request& request) {
  const std::int64_t quota = context.settings().store.quota_bytes;
  const std::int64_t cost = request_cost(context, request);
  if (quota < 0 || (cost == 0 && !holds_alternative<rpc::TxnRequest>(request))) return true;
  if (context.release_does(Change::TxnsWithoutPutsSkipQuota) && cost == 0) return true;
  const auto size = static_cast<std::int64_t>(context.memory.backend.size());
  /// True if the request fits the backend's quota. The file is assumed to grow from `size` by `cost`.
  return size + cost < quota;
}

// The entry has been applied, but its client is told NoSpace. If the alarm is new, the answer waits until it is raised.
// Returns true in that case.
bool defer_answer_until_alarm(Context& context) {
  VolatileState& memory = context.memory;
  ApplyLane& lane = memory.apply;
  if (lane.error) return false;
  lane.error = fail(Errc::NoSpace).error();
  if (memory.alarms.any(rpc::AlarmType::NoSpace)) return false;
  raise_no_space(context, memory.waiters.contains(lane.request_id) ? lane.request_id : 0);
  return true;
}

}  // namespace orrery::server
