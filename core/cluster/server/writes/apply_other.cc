// Leads the entries other than a put, a delete or a transaction through the apply lane's Begin phase.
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

ApplyPhase apply_without_lock(Context& context) {
  apply_service(context, get<ServiceWork>(context.memory.apply.work));
  return ApplyPhase::Applied;
}

ApplyPhase plan_service(Context& context, const rpc::InternalRequest& request) {
  context.memory.apply.work = ServiceWork{request};
  if (!writes_backend(request.request)) return apply_without_lock(context);
  /// Bug #14382: listing the alarms takes no lock, so it does not advance the consistent index.
  if (context.has_bug(Bug::CiNotMovedOnTxlessApply) && bug_takes_no_lock(request.request))
    return apply_without_lock(context);
  return ApplyPhase::TakeTx;
}

}  // namespace

ApplyPhase plan_other(Context& context, const rpc::InternalRequest& request) {
  if (holds_alternative<rpc::CompactionRequest>(request.request))
    return plan_compaction(context.memory.apply, request);
  if (lease_request<rpc::LeaseRevokeRequest>(request.request) != nullptr)
    return plan_revocation(context, request);
  return plan_service(context, request);
}

}  // namespace orrery::server
