// Checks a call on the member that receives it, before anything is proposed to Raft. check_call asks three questions:
// is the call valid, who is making it, and may they?
//
// For most calls the third question has to wait. Keys, users and roles are authorized when the entry is applied
// (auth/apply_auth.cc) or the read is served (serve_read.cc). The other calls are decided here:
//
//   any user may    use leases, and look at the members, the alarms and a member's status
//   only root may   compact, change the membership, and do all other maintenance, such as taking a backup
//
// A call that reaches a lease's keys also needs the permission for those.
//
// In this file, today's etcd is the path on which release_does() is true; elsewhere it depends on the change. What
// older releases did instead is in the last section and in auth/auth_by_release.h, and can be skipped.
//
//   from: etcd server/etcdserver/api/v3rpc (key.go, maintenance.go, member.go), v3_server.go (checkLeaseRenew)
#include "server/calls/request_checks.h"

#include "mvcc/request.h"
#include "server/auth/auth_by_release.h"
#include "server/legacy/old_checks.h"
#include "server/writes/apply_parts.h"

namespace orrery::server {

Result<void> check_call(Context& context, HandlerLane& handler) {
  if (const auto served = check_learner(context, handler); !served) return served;
  const auto valid = validate_call(context, handler.request);
  // Only old saved runs take this branch.
  if (!context.has_correction(Correction::ValidationPrecedesAuthentication) && !valid)
    return old_invalid_call(context, handler, valid.error());
  if (!valid) return valid;
  if (const auto identified = identify(context, handler); !identified) return identified;
  return may_call(context, handler.user, handler.request);
}

// ---- Is it valid?

namespace {

// A learner is still catching up, so it serves only calls that may return stale data.
bool is_served_by_learners(const Context& context, const rpc::Request& request) {
  if (const auto* range = get_if<rpc::RangeRequest>(&request)) return range->serializable;
  const bool is_backup = maintenance_request<rpc::SnapshotRequest>(request) != nullptr;
  if (context.release_does(Change::LearnersServeSnapshots) && is_backup) return true;
  return maintenance_request<rpc::StatusRequest>(request) != nullptr;
}

}  // namespace

Result<void> check_learner(const Context& context, const HandlerLane& handler) {
  if (!handler.is_of_client() || !context.memory.membership.is_learner(context.member.id()))
    return {};
  /// Go on only if a learner may serve this call.
  if (!is_served_by_learners(context, handler.request)) return fail(Errc::NotForLearner);
  return {};
}

Result<void> validate_call(const Context& context, const rpc::Request& request) {
  if (!fits_quota(context, request)) return fail(Errc::NoSpace);
  return mvcc::validate(request, context.settings().calls.max_txn_ops);
}

// ---- Who is calling?

namespace {

bool reads_token(const Context& context, const HandlerLane& handler) {
  const auto* login = get_if<rpc::AuthenticateRequest>(get_if<rpc::AuthRequest>(&handler.request));
  if (login != nullptr) return false;  // a client may well log in because its token has expired
  if (older_release_ignores_token(context, handler.request)) return false;
  // While auth is off, only older releases look at a token.
  return context.memory.auth.enabled() || checks_token_without_auth(context, handler);
}

// Members trust each other. A member's own calls run as root, and so do those that it has checked and forwarded.
Result<void> identify_member(const Context& context, HandlerLane& handler) {
  const auth::AuthStore& auth = context.memory.auth;
  const bool revokes_expired =
      handler.is_own() && lease_request<rpc::LeaseRevokeRequest>(handler.request) != nullptr;
  /// Bug #11689: the revocation of an expired lease names no user, so members of a later release refuse it.
  if (context.has_bug(Bug::LeaseRevokeWithoutRootToken) && revokes_expired) return {};
  /// Bug #13172: after a snapshot, the member does not recognize the root token that it gives itself.
  if (context.has_bug(Bug::AuthRecoverKeepsTokenProviderOff) && auth.provider_is_off() &&
      revokes_expired) {
    return fail(Errc::InvalidAuthToken);
  }
  handler.user = {.username = std::string(auth::kRoot), .revision = auth.revision()};
  return {};
}

}  // namespace

// Sets `handler.user`, which goes into the call's entry. The entry does not carry the token.
Result<void> identify(Context& context, HandlerLane& handler) {
  if (!reads_token(context, handler)) return {};
  if (!handler.is_of_client()) return identify_member(context, handler);
  if (handler.token.empty()) return {};  // the call has no user, and fails any check that needs one
  const auto user = context.memory.auth.info_of(handler.token, context.token_clock());
  /// Go on only if the auth token is valid.
  if (!user.has_value()) return fail(Errc::InvalidAuthToken);
  handler.user = *user;
  return {};
}

// ---- May they?

namespace {

bool older_release_skips_lease_keys(const Context& context, const rpc::Request& request);

// Returns who may make the call, by the table at the top of this file.
Clearance clearance_for(const rpc::Request& request) {
  if (const auto* lease = get_if<rpc::LeaseRequest>(&request)) {
    const bool is_internal = holds_alternative<rpc::LeaseCheckpointRequest>(*lease);
    return is_internal ? Clearance::Anyone : Clearance::AnyUser;
  }
  if (const auto* cluster = get_if<rpc::ClusterRequest>(&request)) {
    const bool only_looks = holds_alternative<rpc::MemberListRequest>(*cluster);
    return only_looks ? Clearance::AnyUser : Clearance::Root;
  }
  if (const auto* maintenance = get_if<rpc::MaintenanceRequest>(&request)) {
    const auto* alarm = get_if<rpc::AlarmRequest>(maintenance);
    const bool only_looks = holds_alternative<rpc::StatusRequest>(*maintenance) ||
                            (alarm != nullptr && alarm->action == rpc::AlarmAction::Get);
    return only_looks ? Clearance::AnyUser : Clearance::Root;
  }
  if (holds_alternative<rpc::CompactionRequest>(request)) return Clearance::Root;
  return Clearance::Anyone;  // for now: it is authorized later
}

// Three lease calls reach keys without going through the log, so their keys are checked here too. Root skips that
// check, as it does in a revocation (auth/apply_auth.cc).

// A renewal keeps the lease's keys alive, which counts as writing them.
Result<void> may_renew(const Context& context, const auth::AuthInfo& user, LeaseId id) {
  if (context.memory.auth.may_administer(user)) return {};
  return may_write_lease_keys(context, user, id);
}

Result<void> may_read_lease_keys(const Context& context, const auth::AuthInfo& user, LeaseId id) {
  const auth::AuthStore& auth = context.memory.auth;
  if (context.release_does(Change::RootMayReadAnyLease) && auth.may_administer(user)) return {};
  for (const Blob& key : context.memory.lessor.keys_of(id)) {
    if (const auto allowed = auth.may_read(user, key, {}); !allowed) return allowed;
  }
  return {};
}

Result<void> may_list_leases(const Context& context, const auth::AuthInfo& user) {
  const auth::AuthStore& auth = context.memory.auth;
  if (context.release_does(Change::RootMayReadAnyLease) && auth.may_administer(user)) return {};
  for (const auto& [key, id] : context.memory.lessor.items()) {
    if (const auto allowed = auth.may_read(user, key, {}); !allowed) return allowed;
  }
  return {};
}

Result<void> may_reach_lease_keys(const Context& context, const auth::AuthInfo& user,
                                  const rpc::Request& request) {
  if (older_release_skips_lease_keys(context, request)) return {};
  const auto* renewal = lease_request<rpc::LeaseKeepAliveRequest>(request);
  const auto* ttl = lease_request<rpc::LeaseTimeToLiveRequest>(request);
  const auto* list = lease_request<rpc::LeaseLeasesRequest>(request);
  if (renewal != nullptr) return may_renew(context, user, renewal->id);
  if (ttl != nullptr && ttl->keys) return may_read_lease_keys(context, user, ttl->id);
  if (list != nullptr) return may_list_leases(context, user);
  return {};
}

}  // namespace

Result<void> may_call(const Context& context, const auth::AuthInfo& user,
                      const rpc::Request& request) {
  const Clearance needed =
      older_release_clearance(context, request).value_or(clearance_for(request));
  if (needed == Clearance::Root) return require_root(context, user);
  if (needed == Clearance::AnyUser) {
    if (const auto known = require_user(context, user); !known) return known;
  }
  return may_reach_lease_keys(context, user, request);
}

// ---- Older releases. For today's etcd, nothing here changes the outcome.

namespace {

bool older_release_skips_lease_keys(const Context& context, const rpc::Request& request) {
  const auto* renewal = lease_request<rpc::LeaseKeepAliveRequest>(request);
  const auto* ttl = lease_request<rpc::LeaseTimeToLiveRequest>(request);
  const auto* list = lease_request<rpc::LeaseLeasesRequest>(request);
  if (!context.release_does(Change::RenewalNeedsWrite) && renewal != nullptr) return true;
  if (!context.release_does(Change::LeaseKeysNeedRead) && ttl != nullptr && ttl->keys) return true;
  if (!context.release_does(Change::AuthenticationRequired) && list != nullptr) return true;
  return false;
}

}  // namespace

// Older releases word some refusals differently.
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
