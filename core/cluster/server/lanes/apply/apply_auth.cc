// Authorizes an entry when it is applied, by naming each key range that it reads or writes. AuthStore decides about one
// range (auth/auth_checks.cc). Every member does this, at the same place in the log, so all reach the same verdict.
//   from: etcd server/etcdserver/apply/apply_auth.go
#include "base/overloaded.h"
#include "base/safety_rules.h"
#include "compat/legacy/old_behavior.h"
#include "server/lanes/apply/apply_parts.h"

namespace orrery::server {

namespace {

Result<void> may_range(const Context& context, const auth::AuthInfo& user,
                       const rpc::RangeRequest& range);
Result<void> may_put(const Context& context, const auth::AuthInfo& user,
                     const rpc::PutRequest& put);
Result<void> may_delete(const Context& context, const auth::AuthInfo& user,
                        const rpc::DeleteRangeRequest& erase);
Result<void> may_run_op(const Context& context, const auth::AuthInfo& user,
                        const rpc::RequestOp& op);
Result<void> may_put_in_txn(const Context& context, const auth::AuthInfo& user,
                            const rpc::PutRequest& put);
Result<void> may_change_lease(const Context& context, const auth::AuthInfo& user,
                              const rpc::LeaseRequest& request);
Result<void> may_manage_auth(const Context& context, const auth::AuthInfo& auth_info,
                             const rpc::AuthRequest& request);
Result<void> may_compact(const Context& context, const auth::AuthInfo& user);

}  // namespace

// Cluster and Maintenance requests were authorized when they arrived (handler/request_checks.cc).
Result<void> authorize_entry(const Context& context, const auth::AuthInfo& user,
                             const rpc::Request& request) {
  return visit(Overloaded{
                   [&](const rpc::RangeRequest& r) { return may_range(context, user, r); },
                   [&](const rpc::PutRequest& r) { return may_put(context, user, r); },
                   [&](const rpc::DeleteRangeRequest& r) { return may_delete(context, user, r); },
                   [&](const rpc::TxnRequest& r) { return may_run_txn(context, user, r); },
                   [&](const rpc::CompactionRequest&) { return may_compact(context, user); },
                   [&](const rpc::LeaseRequest& r) { return may_change_lease(context, user, r); },
                   [&](const rpc::AuthRequest& r) { return may_manage_auth(context, user, r); },
                   [](const auto&) { return Result<void>(); },
               },
               request);
}

Result<void> require_user(const Context& context, const auth::AuthInfo& user) {
  const auth::AuthStore& auth = context.memory.auth;
  if (!context.has_correction(Correction::OnlyRootCallsLookUpUsers))
    return auth.is_authenticated(user);
  if (!auth.enabled() || guards(!user.username.empty(), "the request names a user")) return {};
  return fail(Errc::UserEmpty);
}

Result<void> require_root(const Context& context, const auth::AuthInfo& user) {
  const auth::AuthStore& auth = context.memory.auth;
  const auto allowed = auth.may_administer(user);
  if (allowed || user.username.empty() || auth.users().contains(user.username)) return allowed;
  if (!context.has_correction(Correction::OnlyRootCallsLookUpUsers)) return allowed;
  return fail(Errc::UserNotFound);
}

// Both branches must be allowed, whichever will be taken.
Result<void> may_run_txn(const Context& context, const auth::AuthInfo& user,
                         const rpc::TxnRequest& txn) {
  for (const rpc::Compare& compare : txn.compare) {
    const auto allowed = context.memory.auth.may_read(user, compare.key, compare.range_end);
    if (!allowed) return allowed;
  }
  for (const auto* branch : {&txn.success, &txn.failure}) {
    for (const rpc::RequestOp& op : *branch) {
      // Otherwise a user could wrap any forbidden operation in a transaction (etcd's checkTxnReqsPermission).
      if (!follows(SafetyRule::CheckTxnPermissions)) continue;
      const auto allowed = may_run_op(context, user, op);
      if (!allowed) return allowed;
    }
  }
  return {};
}

// Using a lease requires write permission on all its keys, since they expire together.
Result<void> may_write_lease_keys(const Context& context, const auth::AuthInfo& user, LeaseId id) {
  for (const Blob& key : context.memory.lessor.keys_of(id)) {
    const auto allowed = context.memory.auth.may_write(user, key, {});
    if (!allowed) return allowed;
  }
  return {};
}

namespace {

Result<void> may_range(const Context& context, const auth::AuthInfo& user,
                       const rpc::RangeRequest& range) {
  return context.memory.auth.may_read(user, range.key, range.range_end);
}

Result<void> may_put(const Context& context, const auth::AuthInfo& user,
                     const rpc::PutRequest& put) {
  const auth::AuthStore& auth = context.memory.auth;
  auto allowed = auth.may_write(user, put.key, {});
  if (allowed) allowed = may_write_lease_keys(context, user, put.lease);
  if (allowed && put.prev_kv) allowed = auth.may_read(user, put.key, {});
  return allowed;
}

Result<void> may_delete(const Context& context, const auth::AuthInfo& user,
                        const rpc::DeleteRangeRequest& erase) {
  const auth::AuthStore& auth = context.memory.auth;
  auto allowed = auth.may_write(user, erase.key, erase.range_end);
  if (allowed && erase.prev_kv) {
    allowed = auth.may_read(user, erase.key, erase.range_end);
  }
  return allowed;
}

Result<void> may_run_op(const Context& context, const auth::AuthInfo& user,
                        const rpc::RequestOp& op) {
  return visit(Overloaded{
                   [](std::monostate) { return Result<void>(); },
                   [&](const rpc::RangeRequest& r) { return may_range(context, user, r); },
                   [&](const rpc::PutRequest& r) { return may_put_in_txn(context, user, r); },
                   [&](const rpc::DeleteRangeRequest& r) { return may_delete(context, user, r); },
                   [&](const rpc::TxnRequest& r) {
                     if (!context.release_does(Change::NestedTxnsAreAuthorized)) {
                       return Result<void>();
                     }
                     return may_run_txn(context, user, r);
                   },
               },
               op.request);
}

Result<void> may_put_in_txn(const Context& context, const auth::AuthInfo& user,
                            const rpc::PutRequest& put) {
  const auth::AuthStore& auth = context.memory.auth;
  auto allowed = auth.may_write(user, put.key, {});
  if (context.release_does(Change::TxnPutLeaseNeedsWrite) && allowed) {
    allowed = may_write_lease_keys(context, user, put.lease);
  }
  if (context.release_does(Change::TxnPutPrevKvNeedsRead) && allowed && put.prev_kv) {
    allowed = auth.may_read(user, put.key, {});
  }
  return allowed;
}

Result<void> may_change_lease(const Context& context, const auth::AuthInfo& user,
                              const rpc::LeaseRequest& request) {
  const auth::AuthStore& auth = context.memory.auth;
  if (const auto* revoke = get_if<rpc::LeaseRevokeRequest>(&request)) {
    if (context.release_does(Change::RootMayRevokeAnyLease) && auth.may_administer(user)) {
      return {};
    }
    return may_write_lease_keys(context, user, revoke->id);
  }
  if (!context.has_correction(Correction::GrantAndCompactCheckedOnArrival))
    return old_may_grant(auth, user, request);
  return {};
}

// Only root may manage users and roles, but any user may read its own record and those of its roles.
Result<void> may_manage_auth(const Context& context, const auth::AuthInfo& auth_info,
                             const rpc::AuthRequest& request) {
  const auth::AuthStore& auth = context.memory.auth;
  if (holds_alternative<rpc::InternalAuthenticateRequest>(request)) return {};
  if (context.release_does(Change::AuthStatusIsPublic) &&
      holds_alternative<rpc::AuthStatusRequest>(request)) {
    return {};
  }
  const auto admin = require_root(context, auth_info);
  if (admin) return admin;
  const auto* user = get_if<rpc::AuthUserGetRequest>(&request);
  const auto* role = get_if<rpc::AuthRoleGetRequest>(&request);
  const bool reads_own = (user != nullptr && user->name == auth_info.username) ||
                         (role != nullptr && auth.has_role(auth_info.username, role->role));
  return reads_own ? Result<void>() : admin;
}

Result<void> may_compact(const Context& context, const auth::AuthInfo& user) {
  if (!context.has_correction(Correction::GrantAndCompactCheckedOnArrival))
    return old_may_compact(context.memory.auth, user);
  return {};
}

}  // namespace

}  // namespace orrery::server
