#include "sim/client/connections/retry.h"

#include "base/switches/changes.h"
#include "sim/client/context.h"

namespace orrery::client {
namespace {

template <class... Requests, class Group>
bool is_any(const Group& group) {
  return (holds_alternative<Requests>(group) || ...);
}

template <class Request>
bool is_lease_request(const rpc::Request& request) {
  return get_if<Request>(get_if<rpc::LeaseRequest>(&request)) != nullptr;
}

// A learner has done nothing with a request that it refuses. Yet early releases go on to another endpoint only with a
// request that they would repeat anyway.
bool passes_learner(const ClientContext& context, const Call& call) {
  if (context.release_does(switches::Change::ClientPassesLearners)) return true;
  if (call.auth.is_pending) return !context.release_does(switches::Change::ClientLogsInOnce);
  return is_repeatable(call.pending_request());
}

}  // namespace

bool is_repeatable(const rpc::Request& request) {
  if (const auto* auth = get_if<rpc::AuthRequest>(&request)) {
    return is_any<rpc::AuthUserListRequest, rpc::AuthUserGetRequest, rpc::AuthRoleListRequest,
                  rpc::AuthRoleGetRequest>(*auth);
  }
  if (const auto* cluster = get_if<rpc::ClusterRequest>(&request)) {
    return is_any<rpc::MemberListRequest>(*cluster);
  }
  if (const auto* maintenance = get_if<rpc::MaintenanceRequest>(&request)) {
    return !is_any<rpc::DefragmentRequest, rpc::DowngradeRequest>(*maintenance);
  }
  // A grant that is repeated may leave a second lease behind, which has no keys and expires.
  return is_any<rpc::RangeRequest, rpc::LeaseRequest>(request);
}

bool is_unavailable(const Error& error) {
  constexpr int kGrpcUnavailable = 14;
  return grpc_code(error.code) == kGrpcUnavailable;
}

bool has_attempts_left(const ClientContext& context, const Call& call) {
  if (server::clients_log_in_without_limit(context.settings().model()))
    return call.attempts < kMaxAttempts;
  return call.attempts + call.auth.rejections.size() < kMaxAttempts;
}

bool is_safe_to_retry(const ClientContext& context, const Call& call, const Setback& setback,
                      std::size_t endpoints) {
  // gRPC deals with this case by itself, and clientv3 never hears of it.
  /// True if the request never reached a member.
  if (setback.kind == Setback::Kind::Refused) return true;
  /// Go on only if the call has attempts left.
  if (!has_attempts_left(context, call)) return false;

  if (setback.error) {
    const Error& error = *setback.error;
    if (error.code == Errc::NotForLearner && endpoints > 1 && passes_learner(context, call))
      return true;
    if (!is_unavailable(error)) return false;
    // A deadline that is not the client's own has passed while the member waited for a leader. Nothing was proposed.
    if (error.detail == kContextDeadline) return true;
    if (call.plan.is_stream) return false;
  }

  // The request may have taken effect. A login is a write too, although early releases try each endpoint with it.
  if (call.auth.is_pending)
    return !setback.error && !context.release_does(switches::Change::ClientLogsInOnce);
  /// True if the request does no harm when it is executed twice.
  return is_repeatable(call.pending_request());
}

// If a majority of the endpoints has failed, the whole cluster is probably in trouble, and hurrying would not help.
Nanos retry_pause(std::uint32_t attempts, std::size_t endpoints) {
  const std::size_t quorum = endpoints / 2 + 1;
  return attempts % quorum == 0 ? millis(25) : Nanos(0);
}

bool wants_new_token(const Call& call, const Error& error) {
  if (call.login.name.empty()) return false;
  const bool has_skipped_login = call.plan.logs_in_on_demand();
  return error.code == Errc::InvalidAuthToken || error.code == Errc::AuthOldRevision ||
         (error.code == Errc::UserEmpty && (!call.auth.token.empty() || has_skipped_login));
}

bool has_ended_unproposed(const Call& call, const Error& error) {
  return is_lease_request<rpc::LeaseGrantRequest>(call.request) && error.code == Errc::Unmapped &&
         error.detail == kContextDeadline;
}

}  // namespace orrery::client
