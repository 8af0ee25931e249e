// Authorizes and validates a call on the member that receives it, before anything is proposed to Raft.
// from: etcd server/etcdserver/api/v3rpc (key.go, maintenance.go, member.go), v3_server.go (checkLeaseRenew and others)
#include "mvcc/request.h"
#include "server/lanes/auth_policy.h"

namespace orrery::server {
namespace {

// Root passes without further checks, even if its auth revision is stale.
bool is_root(const Context& context, const HandlerLane& handler) {
  return context.behavior().auth.root_may_read_any_lease &&
         context.run.auth.may_administer(handler.who, context.step.guards());
}

Result<void> may_read_keys(const Context& context, const HandlerLane& handler, LeaseId id) {
  const Guards& guards = context.step.guards();
  if (is_root(context, handler)) return {};
  Result<void> allowed = context.run.auth.is_authenticated(handler.who, guards);
  for (const Blob& key : context.run.lessor.keys_of(id)) {
    if (allowed) allowed = context.run.auth.may_read(handler.who, key, {}, guards);
  }
  return allowed;
}

Result<void> may_call(const Context& context, const HandlerLane& handler,
                      const rpc::LeaseRequest& request) {
  const VolatileState& run = context.run;
  const Guards& guards = context.step.guards();
  const Behavior& behavior = context.behavior();
  const auto* ttl = get_if<rpc::LeaseTimeToLiveRequest>(&request);
  if (ttl != nullptr && ttl->keys && behavior.follows(PatchChange::LeaseKeysNeedRead)) {
    return may_read_keys(context, handler, ttl->id);
  }
  if (!behavior.follows(PatchChange::AuthenticationRequired)) return {};
  const bool begins_or_ends = holds_alternative<rpc::LeaseGrantRequest>(request) ||
                              holds_alternative<rpc::LeaseRevokeRequest>(request);
  const bool is_asked = begins_or_ends && behavior.auth.guards_lease_proposals;
  if (ttl != nullptr || is_asked || holds_alternative<rpc::LeaseKeepAliveRequest>(request)) {
    return run.auth.is_authenticated(handler.who, guards);
  }
  if (!holds_alternative<rpc::LeaseLeasesRequest>(request)) return {};
  if (is_root(context, handler)) return {};
  Result<void> allowed = run.auth.is_authenticated(handler.who, guards);
  for (const auto& [key, id] : run.lessor.items()) {
    if (allowed) allowed = run.auth.may_read(handler.who, key, {}, guards);
  }
  return allowed;
}

Result<void> may_call(const Context& context, const HandlerLane& handler,
                      const rpc::MaintenanceRequest& request) {
  const auth::AuthStore& auth = context.run.auth;
  const Guards& guards = context.step.guards();
  const Behavior& behavior = context.behavior();
  const auto* alarm = get_if<rpc::AlarmRequest>(&request);
  const bool is_status = holds_alternative<rpc::StatusRequest>(request);
  const bool lists = alarm != nullptr && alarm->action == rpc::AlarmAction::Get;
  const bool is_users = (is_status && behavior.follows(PatchChange::NonRootMayReadStatus)) ||
                        (lists && behavior.follows(PatchChange::NonRootMayList));
  if (is_users && behavior.follows(PatchChange::AuthenticationRequired))
    return auth.is_authenticated(handler.who, guards);
  if (alarm != nullptr && !behavior.follows(PatchChange::AuthenticationRequired)) return {};
  const bool was_open = is_status || holds_alternative<rpc::MoveLeaderRequest>(request) ||
                        holds_alternative<rpc::DowngradeRequest>(request);
  if (was_open && !behavior.auth.guards_all_maintenance) return {};
  return auth.may_administer(handler.who, guards);
}

// Authorizes a call to a non-KV service on the member that receives it.
Result<void> may_call(const Context& context, const HandlerLane& handler) {
  const auth::AuthStore& auth = context.run.auth;
  const Guards& guards = context.step.guards();
  const Behavior& behavior = context.behavior();
  if (holds_alternative<rpc::CompactionRequest>(handler.request)) {
    const bool is_roots = behavior.follows(PatchChange::AuthenticationRequired) &&
                          !behavior.auth.checks_grant_and_compact_at_apply;
    return is_roots ? auth.may_administer(handler.who, guards) : Result<void>();
  }
  if (const auto* lease = get_if<rpc::LeaseRequest>(&handler.request)) {
    return may_call(context, handler, *lease);
  }
  if (const auto* cluster = get_if<rpc::ClusterRequest>(&handler.request)) {
    const bool lists = holds_alternative<rpc::MemberListRequest>(*cluster);
    const bool is_roots = behavior.follows(PatchChange::AuthenticationRequired) &&
                          !behavior.follows(PatchChange::NonRootMayList);
    if (!lists || is_roots) return auth.may_administer(handler.who, guards);
    return behavior.follows(PatchChange::AuthenticationRequired)
               ? auth.is_authenticated(handler.who, guards)
               : Result<void>();
  }
  const auto* maintenance = get_if<rpc::MaintenanceRequest>(&handler.request);
  return maintenance == nullptr ? Result<void>() : may_call(context, handler, *maintenance);
}

// In later patch releases, renewing a lease requires write permission on its keys.
Result<void> may_renew(const Context& context, const HandlerLane& handler) {
  const VolatileState& run = context.run;
  const Guards& guards = context.step.guards();
  if (!context.behavior().auth.renewal_needs_write_permission) return {};
  const auto* renewal = lease_request<rpc::LeaseKeepAliveRequest>(handler.request);
  if (renewal == nullptr || run.auth.may_administer(handler.who, guards)) return {};
  return may_write_all(run, handler.who, renewal->id, guards);
}

// Does the call look at its token at all? Old releases do not where everybody may.
bool reads_token(const Context& context, const rpc::Request& request) {
  const Behavior& behavior = context.behavior();
  const auto* auth = get_if<rpc::AuthRequest>(&request);
  if (auth != nullptr) return !holds_alternative<rpc::AuthenticateRequest>(*auth);
  if (behavior.follows(PatchChange::AuthenticationRequired)) return true;
  if (const auto* lease = get_if<rpc::LeaseRequest>(&request)) {
    const auto* ttl = get_if<rpc::LeaseTimeToLiveRequest>(lease);
    const bool shows_keys =
        ttl != nullptr && ttl->keys && behavior.follows(PatchChange::LeaseKeysNeedRead);
    return shows_keys || holds_alternative<rpc::LeaseGrantRequest>(*lease) ||
           holds_alternative<rpc::LeaseRevokeRequest>(*lease);
  }
  if (const auto* cluster = get_if<rpc::ClusterRequest>(&request)) {
    return !holds_alternative<rpc::MemberListRequest>(*cluster);
  }
  const auto* maintenance = get_if<rpc::MaintenanceRequest>(&request);
  if (maintenance == nullptr || behavior.auth.guards_all_maintenance) return true;
  return !holds_alternative<rpc::StatusRequest>(*maintenance) &&
         !holds_alternative<rpc::MoveLeaderRequest>(*maintenance) &&
         !holds_alternative<rpc::DowngradeRequest>(*maintenance);
}

// The member itself has found it expired.
bool ends_expired_lease(const HandlerLane& handler) {
  return handler.is_own() && lease_request<rpc::LeaseRevokeRequest>(handler.request) != nullptr;
}

// Identifies the caller from its token. A member's own requests, including those on a client's behalf, run as
// root, except that two bugs affect the revocation of an expired lease.
Result<void> identify(Context& context, HandlerLane& handler) {
  auth::AuthStore& auth = context.run.auth;
  if (!auth.enabled()) return {};
  if (ends_expired_lease(handler)) {
    // etcd #11689: before 3.2.31 the revocation carries no user, so members that check the lease's keys at apply time
    // reject it.
    if (context.has(Bug::LeaseRevokeWithoutRootToken)) return {};
    // Later releases attach a root token, which a disabled token provider rejects (etcd #13172).
    if (auth.provider_is_off()) return fail(Errc::InvalidAuthToken);
  }
  if (handler.client.kind == Address::Kind::Member) {
    handler.who = {.username = std::string(auth::kRoot), .revision = auth.revision()};
    return {};
  }
  if (handler.token.empty()) return {};
  const auto who = auth.info_of(handler.token, context.token_clock());
  if (!context.step.guards()(who.has_value(), "the auth token is valid")) {
    return fail(Errc::InvalidAuthToken);
  }
  handler.who = *who;
  return {};
}

// A learner serves what it has by itself, and nothing else.
Result<void> check_learner(const Context& context, const HandlerLane& handler) {
  const bool of_peer = handler.client.kind == Address::Kind::Member;
  if (of_peer || !context.run.membership.is_learner(context.member.id())) return {};
  const auto* maintenance = get_if<rpc::MaintenanceRequest>(&handler.request);
  const bool status = maintenance != nullptr && holds_alternative<rpc::StatusRequest>(*maintenance);
  const bool gives_snapshots = context.follows(PatchChange::LearnersServeSnapshots);
  const bool snapshot = gives_snapshots && maintenance != nullptr &&
                        holds_alternative<rpc::SnapshotRequest>(*maintenance);
  const auto* range = get_if<rpc::RangeRequest>(&handler.request);
  const bool local = status || snapshot || (range != nullptr && range->serializable);
  if (context.step.guards()(local, "a learner may serve this call")) return {};
  return fail(Errc::NotForLearner);
}

// Whether a refusal is translated to its gRPC error. Up to 3.5, that holds only for calls whose check came later.
bool speaks_wire(const Behavior& behavior, const rpc::MaintenanceRequest& request) {
  if (behavior.auth.translates_maintenance_errors) return true;
  const bool is_new = holds_alternative<rpc::AlarmRequest>(request) ||
                      holds_alternative<rpc::StatusRequest>(request) ||
                      holds_alternative<rpc::MoveLeaderRequest>(request) ||
                      holds_alternative<rpc::DowngradeRequest>(request);
  return behavior.follows(PatchChange::AuthenticationRequired) && is_new;
}

}  // namespace

Result<void> check_call(Context& context, HandlerLane& handler) {
  const Guards& guards = context.step.guards();
  auto checked = check_learner(context, handler);
  if (checked && reads_token(context, handler.request)) checked = identify(context, handler);
  if (checked && !fits_quota(context, handler.request)) {
    checked = fail(Errc::NoSpace);
  }
  if (checked) {
    checked = mvcc::validate(handler.request, context.settings().calls.max_txn_ops, guards);
  }
  if (checked) checked = may_call(context, handler);
  return checked ? may_renew(context, handler) : checked;
}

Error as_told(const Context& context, const rpc::Request& request, Error error) {
  const Behavior& behavior = context.behavior();
  const auto* maintenance = get_if<rpc::MaintenanceRequest>(&request);
  if (maintenance == nullptr || speaks_wire(behavior, *maintenance)) return error;
  // From 3.5 on, a request that goes through the log is refused with the gRPC form of the error.
  const bool is_logged = holds_alternative<rpc::AlarmRequest>(*maintenance);
  if (is_logged && behavior.auth.translates_alarm_errors) return error;
  if (error.code == Errc::UserEmpty) return {Errc::Unmapped, "auth: user name is empty"};
  if (error.code == Errc::PermissionDenied) return {Errc::Unmapped, "auth: permission denied"};
  if (error.code == Errc::InvalidAuthToken) return {Errc::Unmapped, "auth: invalid auth token"};
  return error;
}

}  // namespace orrery::server
