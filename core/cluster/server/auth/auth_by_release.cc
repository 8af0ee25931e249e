#include "server/auth/auth_by_release.h"

#include "auth/certificate_user.h"
#include "server/writes/apply_parts.h"

namespace orrery::server {

// ---- When an entry is applied

namespace {

// A put in a transaction could once read a key through prev_kv, or join a lease that had other users' keys.
std::optional<Result<void>> older_verdict_on_put(const Context& context, const auth::AuthInfo& user,
                                                 const rpc::PutRequest& put) {
  bool checks_lease = true;
  bool checks_prev_kv = true;
  if (!context.release_does(Change::TxnPutLeaseNeedsWrite)) checks_lease = false;
  if (!context.release_does(Change::TxnPutPrevKvNeedsRead)) checks_prev_kv = false;
  if (checks_lease && checks_prev_kv) return std::nullopt;
  const auth::AuthStore& auth = context.memory.auth;
  Result<void> allowed = auth.may_write(user, put.key, {});
  if (allowed && checks_lease) allowed = may_write_lease_keys(context, user, put.lease);
  if (allowed && checks_prev_kv && put.prev_kv) allowed = auth.may_read(user, put.key, {});
  return allowed;
}

}  // namespace

std::optional<Result<void>> older_release_verdict(const Context& context,
                                                  const auth::AuthInfo& user,
                                                  const rpc::RequestOp& op) {
  if (const auto* put = get_if<rpc::PutRequest>(&op.request))
    return older_verdict_on_put(context, user, *put);
  const bool is_nested_txn = holds_alternative<rpc::TxnRequest>(op.request);
  if (!context.release_does(Change::NestedTxnsAreAuthorized) && is_nested_txn)
    return Result<void>();
  return std::nullopt;
}

bool is_public_in_release(const Context& context, const rpc::AuthRequest& request) {
  if (!context.release_does(Change::AuthStatusIsPublic)) return false;
  return holds_alternative<rpc::AuthStatusRequest>(request);
}

// ---- When a call arrives

namespace {

bool grants_or_revokes(const rpc::LeaseRequest& request) {
  return holds_alternative<rpc::LeaseGrantRequest>(request) ||
         holds_alternative<rpc::LeaseRevokeRequest>(request);
}

// Listing a lease's keys was the first lease call to get a check.
bool checks_listed_keys(const Context& context, const rpc::LeaseRequest& request) {
  if (!context.release_does(Change::LeaseKeysNeedRead)) return false;
  const auto* ttl = get_if<rpc::LeaseTimeToLiveRequest>(&request);
  return ttl != nullptr && ttl->keys;
}

// The maintenance calls that early releases serve without asking who calls.
bool was_unchecked(const rpc::MaintenanceRequest& request) {
  return holds_alternative<rpc::StatusRequest>(request) ||
         holds_alternative<rpc::MoveLeaderRequest>(request) ||
         holds_alternative<rpc::DowngradeRequest>(request);
}

std::optional<Clearance> older_lease_clearance(const Context& context,
                                               const rpc::LeaseRequest& request) {
  if (checks_listed_keys(context, request)) return std::nullopt;
  if (!context.release_does(Change::AuthenticationRequired)) return Clearance::Anyone;
  if (!context.release_does(Change::LeaseProposalsNeedUser) && grants_or_revokes(request))
    return Clearance::Anyone;
  return std::nullopt;
}

// Members and alarms could first be listed by anyone, then only by root, and then by any user.
std::optional<Clearance> older_listing_clearance(const Context& context) {
  if (!context.release_does(Change::AuthenticationRequired)) return Clearance::Anyone;
  if (!context.release_does(Change::NonRootMayList)) return Clearance::Root;
  return std::nullopt;
}

std::optional<Clearance> older_maintenance_clearance(const Context& context,
                                                     const rpc::MaintenanceRequest& request) {
  if (holds_alternative<rpc::AlarmRequest>(request)) return older_listing_clearance(context);
  if (!was_unchecked(request)) return std::nullopt;
  const bool is_status = holds_alternative<rpc::StatusRequest>(request);
  if (context.release_does(Change::AuthenticationRequired) && is_status) {
    if (context.release_does(Change::NonRootMayReadStatus)) return std::nullopt;
  }
  if (!context.release_does(Change::MaintenanceNeedsRoot)) return Clearance::Anyone;
  return Clearance::Root;
}

std::optional<Clearance> older_compaction_clearance(const Context& context) {
  if (!context.release_does(Change::AuthenticationRequired)) return Clearance::Anyone;
  if (!context.has_correction(Correction::GrantAndCompactCheckedOnArrival))
    return Clearance::Anyone;
  return std::nullopt;
}

bool lists_members(const rpc::Request& request) {
  return get_if<rpc::MemberListRequest>(get_if<rpc::ClusterRequest>(&request)) != nullptr;
}

}  // namespace

std::optional<Clearance> older_release_clearance(const Context& context,
                                                 const rpc::Request& request) {
  if (const auto* lease = get_if<rpc::LeaseRequest>(&request))
    return older_lease_clearance(context, *lease);
  if (const auto* maintenance = get_if<rpc::MaintenanceRequest>(&request))
    return older_maintenance_clearance(context, *maintenance);
  if (lists_members(request)) return older_listing_clearance(context);
  if (holds_alternative<rpc::CompactionRequest>(request))
    return older_compaction_clearance(context);
  return std::nullopt;
}

bool older_release_ignores_token(const Context& context, const rpc::Request& request) {
  if (context.release_does(Change::AuthenticationRequired)) return false;
  if (const auto* lease = get_if<rpc::LeaseRequest>(&request)) {
    return !checks_listed_keys(context, *lease) && !grants_or_revokes(*lease);
  }
  if (lists_members(request)) return true;
  if (context.release_does(Change::MaintenanceNeedsRoot)) return false;
  const auto* maintenance = get_if<rpc::MaintenanceRequest>(&request);
  return maintenance != nullptr && was_unchecked(*maintenance);
}

// differs: before 3.4.28 and 3.5.10, etcd checks a watch's token while auth is disabled, and before 3.4.28 also a token
//          that comes with a login. Orrery ignores both. With auth disabled, it also rejects a token from an entry that
//          it has not applied, where those releases wait for the entry.
bool checks_token_without_auth(const Context& context, const HandlerLane& handler) {
  if (context.release_does(Change::TokensIgnoredWithoutAuth)) return false;
  if (!context.has_correction(Correction::TokensCheckedByRelease)) return false;
  return handler.is_of_client() && !auth::name_in_certificate_word(handler.token);
}

// Up to 3.5, that happens only for alarms, and for the calls whose check was added later.
bool translates_refusal(const Context& context, const rpc::MaintenanceRequest& request) {
  if (context.release_does(Change::MaintenanceErrorsTranslated)) return true;
  const bool is_alarm = holds_alternative<rpc::AlarmRequest>(request);
  if (context.release_does(Change::AlarmErrorsTranslated) && is_alarm) return true;
  if (!context.release_does(Change::AuthenticationRequired)) return false;
  return is_alarm || was_unchecked(request);
}

}  // namespace orrery::server
