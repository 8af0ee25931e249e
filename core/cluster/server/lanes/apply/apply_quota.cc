// Checks a request against the backend's quota. A cost is etcd's estimate of the bytes that a request adds.
//   from: etcd server/storage/quota.go, server/etcdserver/apply/apply.go (quotaApplierV3)
#include <algorithm>

#include "server/lanes/apply/apply_parts.h"

namespace orrery::server {

namespace {

std::int64_t request_cost(const Context& context, const rpc::Request& request);

}  // namespace

bool fits_quota(const Context& context, const rpc::Request& request) {
  const std::int64_t quota = context.settings().store.quota_bytes;
  const std::int64_t cost = request_cost(context, request);
  if (quota < 0 || (cost == 0 && !holds_alternative<rpc::TxnRequest>(request))) return true;
  if (context.release_does(Change::TxnsWithoutPutsSkipQuota) && cost == 0) return true;
  const auto size = static_cast<std::int64_t>(context.memory.backend.size());
  /// True if the request fits the backend's quota.
  return size + cost < quota;
}

// An entry over the quota has been applied all the same, so that the members stay equal.
bool waits_for_no_space_alarm(Context& context) {
  VolatileState& memory = context.memory;
  ApplyLane& lane = memory.apply;
  if (lane.error) return false;
  lane.error = fail(Errc::NoSpace).value();
  if (memory.alarms.any(rpc::AlarmType::NoSpace)) return false;
  raise_no_space(context, memory.waiters.contains(lane.request_id) ? lane.request_id : 0);
  return true;
}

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

}  // namespace orrery::server
