// Decides in the Begin phase what an entry will do. After an error here, the entry changes nothing.
//
// This reads the store without a lock, and the changes follow in later phases. A transaction is atomic all the same,
// because only the apply lane changes keys, and it takes one entry at a time. A backend commit or a compaction may run
// in between, but neither changes a key's current value.
//   from: etcd server/etcdserver/apply/uber_applier.go (dispatch), txn/txn.go (compareToPath)
#include <utility>

#include "base/text.h"
#include "datadir/entry_payload.h"
#include "server/bugs.h"
#include "server/lanes/apply/apply_parts.h"

namespace orrery::server {

namespace {

ApplyPhase plan_request(Context& context, const rpc::InternalRequest& request);
ApplyPhase check_and_plan(Context& context, const rpc::InternalRequest& request);
ApplyPhase plan_operations(Context& context, const rpc::Request& request);
ApplyPhase plan_service(Context& context, const rpc::InternalRequest& request);
bool only_reads(const rpc::Request& request);
bool writes_backend(const rpc::Request& request);

}  // namespace

ApplyPhase decode_and_plan(Context& context, const raftpb::Entry& entry) {
  ApplyLane& lane = context.memory.apply;
  const auto request = datadir::decode_payload(entry.data);
  if (!request) {
    // A user's v2 request in a 3.4 member's log changes nothing in this store.
    if (request.error().code == Errc::InvalidArgument) return refuse(lane, request.error());
    context.panic(text("entry {}: {}", entry.index.value(), request.error().detail),
                  StopReason::UnreadableEntry);
  }
  if (is_traced(context, Nanos(0))) lane.what = name_of(request->request);
  return plan_request(context, *request);
}

namespace {

ApplyPhase plan_request(Context& context, const rpc::InternalRequest& request) {
  const bool is_awaited = context.memory.waiters.contains(request.id);
  context.memory.apply.request_id = request.id;
  if (only_reads(request.request) && !is_awaited) return ApplyPhase::Applied;
  /// Bug: TODO. Shows `is_awaited`.
  if (context.has_bug(Bug::TxnStripRangesOnNonproposer) && !is_awaited) {
    return check_and_plan(context, bug_strip_ranges(request));
  }
  return check_and_plan(context, request);
}

ApplyPhase check_and_plan(Context& context, const rpc::InternalRequest& request) {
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
  return plan_service(context, request);
}

// A range, put, delete or transaction: the store evaluates its compares and checks for errors.
ApplyPhase plan_operations(Context& context, const rpc::Request& request) {
  VolatileState& memory = context.memory;
  const auto lease_known = [&](LeaseId id) { return memory.lessor.find(id) != nullptr; };
  auto plan = memory.store.plan(memory.backend, request, lease_known);
  if (!plan) {
    if (plan.error().code == Errc::Corrupt) context.panic(plan.error().detail);
    return refuse(memory.apply, plan.error());
  }
  memory.apply.work = ApplyLane::Work::Operations;
  memory.apply.txn = memory.store.begin(std::move(*plan));
  return ApplyPhase::TakeTx;
}

ApplyPhase apply_without_lock(Context& context, const rpc::InternalRequest& request) {
  apply_service(context, request);
  return ApplyPhase::Applied;
}

// Any other request is one change, which apply_service makes.
ApplyPhase plan_service(Context& context, const rpc::InternalRequest& request) {
  if (!writes_backend(request.request)) return apply_without_lock(context, request);
  if (context.has_bug(Bug::CiNotMovedOnTxlessApply) && bug_takes_no_lock(request.request)) {
    return apply_without_lock(context, request);
  }
  context.memory.apply.work = ApplyLane::Work::Whole;
  return ApplyPhase::TakeTx;
}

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

// Tokens live only in memory, so issuing one writes nothing to the backend.
bool writes_backend(const rpc::Request& request) {
  const auto* login = get_if<rpc::InternalAuthenticateRequest>(get_if<rpc::AuthRequest>(&request));
  return login == nullptr && !only_reads(request);
}

}  // namespace

ApplyPhase refuse(ApplyLane& lane, Error error) {
  lane.error = std::move(error);
  return ApplyPhase::Applied;
}

bool is_key_value_request(const ApplyLane& lane) {
  return lane.work == ApplyLane::Work::Operations && !lane.schedules_compaction;
}

Writes change_other(Context& context) {
  const ApplyLane& lane = context.memory.apply;
  if (lane.work == ApplyLane::Work::Revocation) return revoke_next(context);
  if (lane.schedules_compaction) {
    schedule_compaction(context);
  } else {
    apply_service(context, lane.request);
  }
  return Writes::Done;
}

}  // namespace orrery::server
