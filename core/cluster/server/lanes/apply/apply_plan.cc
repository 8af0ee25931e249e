// Plans a request from the state before it. After an error here, the entry changes nothing.
//   from: etcd server/etcdserver/apply/uber_applier.go (dispatch)
#include <utility>
#include <vector>

#include "base/safety_rules.h"
#include "server/bugs.h"
#include "server/lanes/apply/apply_parts.h"

namespace orrery::server {
namespace {

using ApplyPhase = ApplyLane::Phase;

// These requests change nothing, so they are executed only on the member where a caller is waiting.
bool only_reads(const rpc::Request& request) {
  if (holds_alternative<rpc::RangeRequest>(request)) return true;
  const auto* auth = get_if<rpc::AuthRequest>(&request);
  if (auth == nullptr) return false;
  return holds_alternative<rpc::AuthUserGetRequest>(*auth) ||
         holds_alternative<rpc::AuthUserListRequest>(*auth) ||
         holds_alternative<rpc::AuthRoleGetRequest>(*auth) ||
         holds_alternative<rpc::AuthRoleListRequest>(*auth) ||
         holds_alternative<rpc::AuthStatusRequest>(*auth);
}

// A range, put, delete or transaction: the store decides its comparisons and checks for errors.
void plan_operations(Context& context, const rpc::Request& request) {
  VolatileState& memory = context.memory;
  const auto lease_known = [&](LeaseId id) { return memory.lessor.find(id) != nullptr; };
  auto plan = memory.store.plan(memory.backend, request, lease_known, context.guards);
  if (!plan) {
    if (plan.error().code == Errc::Corrupt) context.panic(plan.error().detail);
    refuse(memory.apply, plan.error());
    return;
  }
  memory.apply.work = ApplyLane::Work::Operations;
  memory.apply.txn = memory.store.begin(std::move(*plan));
  memory.apply.phase = ApplyPhase::TakeTx;
}

void plan_compaction(ApplyLane& lane) {
  lane.work = ApplyLane::Work::Operations;
  lane.schedules_compaction = true;
  lane.phase = ApplyPhase::TakeTx;
}

// Deletes the lease's keys in one transaction and in key order, so that every member writes the same records.
void plan_revocation(Context& context, const rpc::LeaseRevokeRequest& request) {
  VolatileState& memory = context.memory;
  ApplyLane& lane = memory.apply;
  if (!context.guards(memory.lessor.find(request.id) != nullptr, "the lease exists",
                      {{"lease", request.id}})) {
    return refuse(lane, fail(Errc::LeaseNotFound).value());
  }
  lane.work = ApplyLane::Work::Revocation;
  lane.keys = {};
  std::vector<Blob> keys = memory.lessor.keys_of(request.id);
  context.trace_values({{"keys", keys.size()}});
  if (context.has_bug(Bug::LeaseRevokeUnsorted)) bug_shuffle_keys(context, keys);
  // Nothing else ever deletes these keys, so a dead client would hold its lock forever (etcd's lessor.Revoke).
  if (!context.rule(SafetyRule::RevokeDeletesKeys)) keys.clear();
  for (const Blob& key : keys) lane.keys.push_back(key);
  lane.txn = {};
  lane.txn.txn = memory.store.begin_write();
  lane.phase = ApplyPhase::TakeTx;
}

// Tokens live only in memory, so issuing one writes nothing to the backend.
bool writes_backend(const rpc::Request& request) {
  const auto* login = get_if<rpc::InternalAuthenticateRequest>(get_if<rpc::AuthRequest>(&request));
  return login == nullptr && !only_reads(request);
}

// Any other request is one change, which apply_service makes.
void plan_service(Context& context, const rpc::InternalRequest& request) {
  if (!writes_backend(request.request)) return apply_service(context, request);
  if (context.has_bug(Bug::CiNotMovedOnTxlessApply) && bug_takes_no_lock(request.request)) {
    return apply_service(context, request);
  }
  context.memory.apply.work = ApplyLane::Work::Whole;
  context.memory.apply.phase = ApplyPhase::TakeTx;
}

void check_and_plan(Context& context, const rpc::InternalRequest& request) {
  ApplyLane& lane = context.memory.apply;
  const auto allowed = may_apply(context, request);
  if (!allowed) return refuse(lane, allowed.error());
  lane.over_quota = !fits_quota(context, request.request);
  const bool compacts = holds_alternative<rpc::CompactionRequest>(request.request);
  if (is_kv(request.request) && !compacts) return plan_operations(context, request.request);
  lane.request = request;
  if (compacts) return plan_compaction(lane);
  if (const auto* revoke = lease_request<rpc::LeaseRevokeRequest>(request.request)) {
    return plan_revocation(context, *revoke);
  }
  plan_service(context, request);
}

}  // namespace

void plan_request(Context& context, const rpc::InternalRequest& request) {
  const bool is_awaited = context.memory.waiters.contains(request.id);
  context.memory.apply.request_id = request.id;
  if (only_reads(request.request) && !is_awaited) return;
  context.trace_values({{"is_awaited", is_awaited}});
  if (context.has_bug(Bug::TxnStripRangesOnNonproposer) && !is_awaited) {
    return check_and_plan(context, bug_strip_ranges(request));
  }
  check_and_plan(context, request);
}

void refuse(ApplyLane& lane, Error error) {
  lane.error = std::move(error);
  lane.phase = ApplyPhase::Applied;
}

}  // namespace orrery::server
