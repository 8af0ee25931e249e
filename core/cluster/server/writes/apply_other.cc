// Leads the entries other than a put, a delete or a transaction through the apply lane's Begin and Change phases.
// Their effects are in apply_services.cc, leases/apply_leases.cc and maintenance/apply_compaction.cc.
//   from: etcd server/etcdserver/apply/uber_applier.go (dispatch), server.go (noSideEffect)
#include "server/simulator/bugs.h"
#include "server/writes/apply_parts.h"

namespace orrery::server {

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

namespace {

// Tokens live only in memory, so issuing one writes nothing to the backend.
bool writes_backend(const rpc::Request& request) {
  const auto* login = get_if<rpc::InternalAuthenticateRequest>(get_if<rpc::AuthRequest>(&request));
  return login == nullptr && !only_reads(request);
}

ApplyPhase apply_without_lock(Context& context, const rpc::InternalRequest& request) {
  apply_service(context, request);
  return ApplyPhase::Applied;
}

}  // namespace

ApplyPhase plan_service(Context& context, const rpc::InternalRequest& request) {
  if (!writes_backend(request.request)) return apply_without_lock(context, request);
  /// Bug #14382: listing the alarms takes no lock, so it does not advance the consistent index.
  if (context.has_bug(Bug::CiNotMovedOnTxlessApply) && bug_takes_no_lock(request.request))
    return apply_without_lock(context, request);
  context.memory.apply.work = ApplyLane::Work::Whole;
  return ApplyPhase::TakeTx;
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
