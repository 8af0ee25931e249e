#include "sim/client/connections/retry.h"

#include "sim/client/connections/unary_call.h"

namespace orrery::client {
namespace {

template <class... Requests, class Group>
bool is_any(const Group& group) {
  return (holds_alternative<Requests>(group) || ...);
}

// A request that is sent again after a new login uses up an attempt too.
bool has_attempts_left(const CallContext& context, const UnaryCall& call) {
  if (!context.has_correction(Correction::LoginsUseUpAttempts)) return call.attempts < kMaxAttempts;
  return call.attempts + call.auth.rejections.size() < kMaxAttempts;
}

// A login is a write, so it is not repeated. Early releases try each endpoint with it all the same.
bool repeats_login(const CallContext& context) {
  // NOLINTNEXTLINE(readability-simplify-boolean-expr): the Source view folds only an `if`
  if (context.release_does(Change::ClientLogsInOnce)) return false;
  return true;
}

// A learner has done nothing with a request that it refuses, so another endpoint can have it. Yet early releases go on
// only with a request that they would repeat anyway.
bool passes_learner(const CallContext& context, const UnaryCall& call) {
  if (endpoint_count(context, call) == 1) return false;
  if (context.release_does(Change::ClientPassesLearners)) return true;
  return call.auth.is_pending ? repeats_login(context) : is_repeatable(context.request);
}

}  // namespace

bool is_safe_to_retry(const CallContext& context, const UnaryCall& call, const Setback& setback) {
  // gRPC deals with this case by itself, and clientv3 never hears of it.
  /// True if the request never reached a member.
  if (setback.kind == Setback::Kind::Refused) return true;
  /// Go on only if the call has attempts left.
  if (!has_attempts_left(context, call)) return false;

  if (setback.error) {
    const Error& error = *setback.error;
    if (error.code == Errc::NotForLearner && passes_learner(context, call)) return true;
    if (!is_unavailable(error)) return false;
    // A deadline that is not the client's own has passed while the member waited for a leader. Nothing was proposed.
    if (error.detail == kContextDeadline) return true;
    if (call.options.is_stream) return false;
  }

  // The request may have taken effect.
  if (call.auth.is_pending) return !setback.error && repeats_login(context);
  /// True if the request does no harm when it is executed twice.
  return is_repeatable(context.request);
}

bool wants_new_token(const UnaryCall& call, const Error& error) {
  if (call.login.name.empty()) return false;
  if (error.code == Errc::InvalidAuthToken || error.code == Errc::AuthOldRevision) return true;
  return error.code == Errc::UserEmpty &&
         (!call.auth.token.empty() || call.options.logs_in_on_demand);
}

bool may_log_in_again(const CallContext& context, const UnaryCall& call, const Setback& setback) {
  if (call.auth.is_pending || !setback.error || !wants_new_token(call, *setback.error))
    return false;
  if (!context.has_correction(Correction::LoginsUseUpAttempts)) return true;
  return has_attempts_left(context, call);
}

// If a majority of the endpoints has failed, the whole cluster is probably in trouble, and hurrying would not help.
Nanos retry_pause(std::uint32_t attempts, std::size_t endpoints) {
  const std::size_t quorum = endpoints / 2 + 1;
  return attempts % quorum == 0 ? millis(25) : Nanos(0);
}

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

}  // namespace orrery::client
