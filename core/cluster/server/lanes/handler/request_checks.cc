// Authorizes and validates a call on the member that receives it, before anything is proposed to Raft. A KV call is
// only authenticated here. Its keys are authorized when it is applied or served.
//   from: etcd server/etcdserver/api/v3rpc (key.go, maintenance.go, member.go), v3_server.go (checkLeaseRenew)
#include "auth/certificate_user.h"
#include "mvcc/request.h"
#include "server/lanes/apply/apply_parts.h"
#include "server/lanes/handler/handler_parts.h"

namespace orrery::server {

namespace {

Result<void> identify(Context& context, HandlerLane& handler);
bool reads_token(const Context& context, const rpc::Request& request);
Result<void> may_call(const Context& context, const auth::AuthInfo& user,
                      const rpc::Request& request);
Result<void> may_renew(const Context& context, const auth::AuthInfo& user,
                       const rpc::Request& request);
Result<void> intercept(Context& context, HandlerLane& handler);
bool revokes_expired_lease(const HandlerLane& handler);

}  // namespace

Result<void> check_call(Context& context, HandlerLane& handler) {
  const rpc::Request& request = handler.request;
  auto checked = intercept(context, handler);
  if (checked && !fits_quota(context, request)) checked = fail(Errc::NoSpace);
  if (checked) {
    checked = mvcc::validate(request, context.settings().calls.max_txn_ops);
  }
  if (checked && reads_token(context, request)) checked = identify(context, handler);
  if (checked) checked = may_call(context, handler.user, request);
  if (checked) checked = may_renew(context, handler.user, request);
  return checked;
}

namespace {

// -- Authentication

// Early releases reject a token from before `auth disable`.
// differs: before 3.4.28 and 3.5.10, etcd checks a watch's token while auth is disabled, and before 3.4.28 also a token
//          that comes with a login. Orrery ignores both. With auth disabled, it also rejects a token from an entry that
//          it has not applied, where those releases wait for the entry.
bool checks_token_without_auth(const Context& context, const HandlerLane& handler) {
  if (context.release_does(Change::TokensIgnoredWithoutAuth)) return false;
  if (!context.has_correction(Correction::TokensCheckedByRelease)) return false;
  return handler.is_of_client() && !auth::name_in_certificate_word(handler.token);
}

// Identifies the caller from its token. A member's own requests, including those on a client's behalf, run as root.
Result<void> identify(Context& context, HandlerLane& handler) {
  auth::AuthStore& auth = context.memory.auth;
  if (!auth.enabled() && !checks_token_without_auth(context, handler)) return {};
  // etcd #11689: before 3.2.31 the revocation of an expired lease carries no user, so members that check the lease's
  // keys at apply time reject it.
  if (context.has_bug(Bug::LeaseRevokeWithoutRootToken) && revokes_expired_lease(handler)) {
    return {};
  }
  // etcd #13172: later releases attach a root token, which a token provider that was left off rejects.
  if (context.has_bug(Bug::AuthRecoverKeepsTokenProviderOff) && auth.provider_is_off() &&
      revokes_expired_lease(handler)) {
    return fail(Errc::InvalidAuthToken);
  }
  if (handler.client.kind == Address::Kind::Member) {
    handler.user = {.username = std::string(auth::kRoot), .revision = auth.revision()};
    return {};
  }
  if (handler.token.empty()) return {};
  const auto user = auth.info_of(handler.token, context.token_clock());
  /// Go on only if the auth token is valid.
  if (!user.has_value()) {
    return fail(Errc::InvalidAuthToken);
  }
  handler.user = *user;
  return {};
}

bool grants_or_revokes(const rpc::LeaseRequest& request) {
  return holds_alternative<rpc::LeaseGrantRequest>(request) ||
         holds_alternative<rpc::LeaseRevokeRequest>(request);
}

bool lists_lease_keys(const rpc::LeaseRequest& request) {
  const auto* ttl = get_if<rpc::LeaseTimeToLiveRequest>(&request);
  return ttl != nullptr && ttl->keys;
}

// The maintenance calls that early releases serve without asking who calls.
bool was_unchecked(const rpc::MaintenanceRequest& request) {
  return holds_alternative<rpc::StatusRequest>(request) ||
         holds_alternative<rpc::MoveLeaderRequest>(request) ||
         holds_alternative<rpc::DowngradeRequest>(request);
}

// A call that needs no user does not look at its token, so an invalid one is no error.
bool reads_token(const Context& context, const rpc::Request& request) {
  if (const auto* auth = get_if<rpc::AuthRequest>(&request)) {
    return !holds_alternative<rpc::AuthenticateRequest>(*auth);
  }
  if (context.release_does(Change::AuthenticationRequired)) return true;
  if (const auto* lease = get_if<rpc::LeaseRequest>(&request)) {
    if (context.release_does(Change::LeaseKeysNeedRead) && lists_lease_keys(*lease)) return true;
    return grants_or_revokes(*lease);
  }
  if (const auto* cluster = get_if<rpc::ClusterRequest>(&request)) {
    return !holds_alternative<rpc::MemberListRequest>(*cluster);
  }
  if (context.release_does(Change::MaintenanceNeedsRoot)) return true;
  const auto* maintenance = get_if<rpc::MaintenanceRequest>(&request);
  return maintenance == nullptr || !was_unchecked(*maintenance);
}

bool revokes_expired_lease(const HandlerLane& handler) {
  return handler.is_own() && lease_request<rpc::LeaseRevokeRequest>(handler.request) != nullptr;
}

// -- Authorization of the calls that do not name keys. Most of it differs between releases.

// Root passes without further checks, even if its auth revision is stale.
bool may_read_any_lease(const Context& context, const auth::AuthInfo& user) {
  if (!context.release_does(Change::RootMayReadAnyLease)) return false;
  return context.memory.auth.may_administer(user).has_value();
}

Result<void> may_read_lease_keys(const Context& context, const auth::AuthInfo& user, LeaseId id) {
  if (may_read_any_lease(context, user)) return {};
  Result<void> allowed = require_user(context, user);
  for (const Blob& key : context.memory.lessor.keys_of(id)) {
    if (allowed) allowed = context.memory.auth.may_read(user, key, {});
  }
  return allowed;
}

Result<void> may_list_leases(const Context& context, const auth::AuthInfo& user) {
  if (may_read_any_lease(context, user)) return {};
  Result<void> allowed = require_user(context, user);
  for (const auto& [key, id] : context.memory.lessor.items()) {
    if (allowed) allowed = context.memory.auth.may_read(user, key, {});
  }
  return allowed;
}

Result<void> may_call_lease(const Context& context, const auth::AuthInfo& user,
                            const rpc::LeaseRequest& request) {
  const auto* ttl = get_if<rpc::LeaseTimeToLiveRequest>(&request);
  if (context.release_does(Change::LeaseKeysNeedRead) && ttl != nullptr && ttl->keys) {
    return may_read_lease_keys(context, user, ttl->id);
  }
  if (!context.release_does(Change::AuthenticationRequired)) return {};
  if (holds_alternative<rpc::LeaseLeasesRequest>(request)) return may_list_leases(context, user);
  if (holds_alternative<rpc::LeaseCheckpointRequest>(request)) return {};
  if (!context.release_does(Change::LeaseProposalsNeedUser) && grants_or_revokes(request)) {
    return {};
  }
  return require_user(context, user);
}

Result<void> may_call_cluster(const Context& context, const auth::AuthInfo& user,
                              const rpc::ClusterRequest& request) {
  if (holds_alternative<rpc::MemberListRequest>(request)) {
    if (!context.release_does(Change::AuthenticationRequired)) return {};
    if (context.release_does(Change::NonRootMayList)) {
      return require_user(context, user);
    }
  }
  return require_root(context, user);
}

// Reports whether any authenticated user may make the call, not only root.
bool is_open_to_users(const Context& context, const rpc::MaintenanceRequest& request) {
  if (!context.release_does(Change::AuthenticationRequired)) return false;
  if (context.release_does(Change::NonRootMayReadStatus) &&
      holds_alternative<rpc::StatusRequest>(request)) {
    return true;
  }
  if (!context.release_does(Change::NonRootMayList)) return false;
  const auto* alarm = get_if<rpc::AlarmRequest>(&request);
  return alarm != nullptr && alarm->action == rpc::AlarmAction::Get;
}

Result<void> may_call_maintenance(const Context& context, const auth::AuthInfo& user,
                                  const rpc::MaintenanceRequest& request) {
  if (is_open_to_users(context, request)) return require_user(context, user);
  if (!context.release_does(Change::AuthenticationRequired) &&
      holds_alternative<rpc::AlarmRequest>(request)) {
    return {};
  }
  if (!context.release_does(Change::MaintenanceNeedsRoot) && was_unchecked(request)) return {};
  return require_root(context, user);
}

Result<void> may_call(const Context& context, const auth::AuthInfo& user,
                      const rpc::Request& request) {
  if (const auto* lease = get_if<rpc::LeaseRequest>(&request)) {
    return may_call_lease(context, user, *lease);
  }
  if (const auto* cluster = get_if<rpc::ClusterRequest>(&request)) {
    return may_call_cluster(context, user, *cluster);
  }
  if (const auto* maintenance = get_if<rpc::MaintenanceRequest>(&request)) {
    return may_call_maintenance(context, user, *maintenance);
  }
  if (!holds_alternative<rpc::CompactionRequest>(request)) return {};
  if (!context.release_does(Change::AuthenticationRequired)) return {};
  if (!context.has_correction(Correction::GrantAndCompactCheckedOnArrival)) return {};
  return require_root(context, user);
}

Result<void> may_renew(const Context& context, const auth::AuthInfo& user,
                       const rpc::Request& request) {
  if (!context.release_does(Change::RenewalNeedsWrite)) return {};
  const auto* renewal = lease_request<rpc::LeaseKeepAliveRequest>(request);
  if (renewal == nullptr || context.memory.auth.may_administer(user)) return {};
  return may_write_lease_keys(context, user, renewal->id);
}

// -- Learners

// A learner serves only what it can answer from its own state.
bool is_served_by_learners(const Context& context, const rpc::Request& request) {
  if (const auto* range = get_if<rpc::RangeRequest>(&request)) return range->serializable;
  if (context.release_does(Change::LearnersServeSnapshots) &&
      maintenance_request<rpc::SnapshotRequest>(request) != nullptr) {
    return true;
  }
  return maintenance_request<rpc::StatusRequest>(request) != nullptr;
}

Result<void> check_learner(const Context& context, const HandlerLane& handler) {
  const bool of_peer = handler.client.kind == Address::Kind::Member;
  if (of_peer || !context.memory.membership.is_learner(context.member.id())) return {};
  /// True if a learner may serve this call.
  if (is_served_by_learners(context, handler.request)) {
    return {};
  }
  return fail(Errc::NotForLearner);
}

// What etcd's gRPC interceptor checks before the service gets the call.
Result<void> intercept(Context& context, HandlerLane& handler) {
  auto checked = check_learner(context, handler);
  if (!context.has_correction(Correction::ValidationPrecedesAuthentication) && checked &&
      reads_token(context, handler.request)) {
    return identify(context, handler);
  }
  return checked;
}

// Up to 3.5, a refusal becomes its gRPC error only for alarms, and for the calls whose check was added later.
bool translates_refusal(const Context& context, const rpc::MaintenanceRequest& request) {
  if (context.release_does(Change::MaintenanceErrorsTranslated)) return true;
  const bool is_alarm = holds_alternative<rpc::AlarmRequest>(request);
  if (context.release_does(Change::AlarmErrorsTranslated) && is_alarm) return true;
  if (!context.release_does(Change::AuthenticationRequired)) return false;
  return is_alarm || was_unchecked(request);
}

}  // namespace

Error error_for_client(const Context& context, const rpc::Request& request, Error error) {
  const auto* maintenance = get_if<rpc::MaintenanceRequest>(&request);
  if (maintenance == nullptr || translates_refusal(context, *maintenance)) return error;
  if (error.code == Errc::UserEmpty) return {Errc::Unmapped, "auth: user name is empty"};
  if (error.code == Errc::UserNotFound) return {Errc::Unmapped, "auth: user not found"};
  if (error.code == Errc::PermissionDenied) return {Errc::Unmapped, "auth: permission denied"};
  if (error.code == Errc::InvalidAuthToken) return {Errc::Unmapped, "auth: invalid auth token"};
  return error;
}

}  // namespace orrery::server
