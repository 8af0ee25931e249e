// Authorizes an entry when it is applied (auth/auth_store.h says why so late). The auth store judges one key range at a
// time, so the work here is to name every range that a request reaches. Any that we overlook is a way around the
// permissions, and some are easy to overlook:
//
//   a request that                  needs the permission to
//   reads or compares keys          read them
//   puts or deletes keys            write them
//   asks for the previous values    read them as well
//   uses or revokes a lease         write all of that lease's keys
//   is a transaction                do all that is in it, in both branches
//
// authorize_entry comes first, and then a function for each kind of request. The code is today's etcd: read
// release_does() and has_correction() as true. auth_by_release.h has what older releases left unchecked, and can be
// skipped.
//
//   from: etcd server/etcdserver/apply/apply_auth.go
#include "base/overloaded.h"
#include "base/safety_rules.h"
#include "compat/legacy/old_behavior.h"
#include "server/auth/auth_by_release.h"
#include "server/writes/apply_parts.h"

namespace orrery::server {

namespace {

Result<void> may_range(const Context& context, const auth::AuthInfo& user,
                       const rpc::RangeRequest& range);
Result<void> may_put(const Context& context, const auth::AuthInfo& user,
                     const rpc::PutRequest& put);
Result<void> may_delete(const Context& context, const auth::AuthInfo& user,
                        const rpc::DeleteRangeRequest& erase);
Result<void> may_revoke(const Context& context, const auth::AuthInfo& user, LeaseId id);
Result<void> may_manage_auth(const Context& context, const auth::AuthInfo& user,
                             const rpc::AuthRequest& request);
Result<void> may_do_other(const Context& context, const auth::AuthInfo& user,
                          const rpc::Request& request);

}  // namespace

Result<void> authorize_entry(const Context& context, const auth::AuthInfo& user,
                             const rpc::Request& request) {
  const auto* revoke = lease_request<rpc::LeaseRevokeRequest>(request);
  if (revoke != nullptr) return may_revoke(context, user, revoke->id);
  return visit(Overloaded{
                   [&](const rpc::RangeRequest& r) { return may_range(context, user, r); },
                   [&](const rpc::PutRequest& r) { return may_put(context, user, r); },
                   [&](const rpc::DeleteRangeRequest& r) { return may_delete(context, user, r); },
                   [&](const rpc::TxnRequest& r) { return may_run_txn(context, user, r); },
                   [&](const rpc::AuthRequest& r) { return may_manage_auth(context, user, r); },
                   [&](const auto&) { return may_do_other(context, user, request); },
               },
               request);
}

// ---- Keys

// A lease's keys live and die together, so a user who controls the lease controls all of them. If bob could
// revoke the lease of alice's lock, he would delete a key that he may not write.
Result<void> may_write_lease_keys(const Context& context, const auth::AuthInfo& user, LeaseId id) {
  for (const Blob& key : context.memory.lessor.keys_of(id)) {
    if (const auto allowed = context.memory.auth.may_write(user, key, {}); !allowed) return allowed;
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
  if (const auto allowed = auth.may_write(user, put.key, {}); !allowed) return allowed;
  if (const auto allowed = may_write_lease_keys(context, user, put.lease); !allowed) return allowed;
  if (put.prev_kv) return auth.may_read(user, put.key, {});
  return {};
}

Result<void> may_delete(const Context& context, const auth::AuthInfo& user,
                        const rpc::DeleteRangeRequest& erase) {
  const auth::AuthStore& auth = context.memory.auth;
  const auto allowed = auth.may_write(user, erase.key, erase.range_end);
  if (!allowed) return allowed;
  if (erase.prev_kv) return auth.may_read(user, erase.key, erase.range_end);
  return {};
}

// ---- Transactions

// An operation needs the same permissions inside a transaction as outside.
Result<void> may_run_op(const Context& context, const auth::AuthInfo& user,
                        const rpc::RequestOp& op) {
  if (const auto verdict = older_release_verdict(context, user, op)) return *verdict;
  return visit(Overloaded{
                   [&](const rpc::RangeRequest& r) { return may_range(context, user, r); },
                   [&](const rpc::PutRequest& r) { return may_put(context, user, r); },
                   [&](const rpc::DeleteRangeRequest& r) { return may_delete(context, user, r); },
                   [&](const rpc::TxnRequest& r) { return may_run_txn(context, user, r); },
                   [](std::monostate) { return Result<void>(); },
               },
               op.request);
}

}  // namespace

Result<void> may_run_txn(const Context& context, const auth::AuthInfo& user,
                         const rpc::TxnRequest& txn) {
  // The response tells whether the comparisons held, so with enough of them a client can find out any value.
  for (const rpc::Compare& compare : txn.compare) {
    const auto allowed = context.memory.auth.may_read(user, compare.key, compare.range_end);
    if (!allowed) return allowed;
  }
  // Nothing has been compared yet, so either branch may turn out to be the one that runs.
  for (const auto* branch : {&txn.success, &txn.failure}) {
    for (const rpc::RequestOp& op : *branch) {
      // Without this, a user could wrap any forbidden operation in a transaction.
      if (follows(SafetyRule::CheckTxnPermissions)) {
        if (const auto allowed = may_run_op(context, user, op); !allowed) return allowed;
      }
    }
  }
  return {};
}

// ---- Revocations, users and roles

namespace {

// The leader revokes expired leases as root. Root is spared the check of each key, because that would refuse even root
// if the auth revision had changed on the way.
Result<void> may_revoke(const Context& context, const auth::AuthInfo& user, LeaseId id) {
  const auth::AuthStore& auth = context.memory.auth;
  if (context.release_does(Change::RootMayRevokeAnyLease) && auth.may_administer(user)) return {};
  return may_write_lease_keys(context, user, id);
}

// Reports whether the request only reads the user's own record, or that of one of the user's roles.
bool reads_own_record(const auth::AuthStore& auth, const auth::AuthInfo& user,
                      const rpc::AuthRequest& request) {
  const auto* get_user = get_if<rpc::AuthUserGetRequest>(&request);
  if (get_user != nullptr) return get_user->name == user.username;
  const auto* get_role = get_if<rpc::AuthRoleGetRequest>(&request);
  return get_role != nullptr && auth.has_role(user.username, get_role->role);
}

Result<void> may_manage_auth(const Context& context, const auth::AuthInfo& user,
                             const rpc::AuthRequest& request) {
  // A login has no user yet. Its password was checked before it was proposed.
  if (holds_alternative<rpc::InternalAuthenticateRequest>(request)) return {};
  if (is_public_in_release(context, request)) return {};
  const auto as_root = require_root(context, user);
  if (as_root || reads_own_record(context.memory.auth, user, request)) return {};
  return as_root;
}

// ---- Other requests

// These were authorized when they arrived (calls/request_checks.cc). An earlier Orrery checked some of them here.
Result<void> may_do_other(const Context& context, const auth::AuthInfo& user,
                          const rpc::Request& request) {
  if (!context.has_correction(Correction::GrantAndCompactCheckedOnArrival))
    return old_may_apply(context.memory.auth, user, request);
  return {};
}

}  // namespace

// ---- Calls that need only a login, or need root
//
// calls/request_checks.cc uses these two when a call arrives.

// A certificate can name a user who has no record. Unlike is_authenticated, this accepts such a name.
Result<void> require_user(const Context& context, const auth::AuthInfo& user) {
  const auth::AuthStore& auth = context.memory.auth;
  if (!context.has_correction(Correction::OnlyRootCallsLookUpUsers))
    return old_require_user(auth, user);
  if (!auth.enabled()) return {};
  /// Go on only if the request names a user.
  if (user.username.empty()) return fail(Errc::UserEmpty);
  return {};
}

// This is may_administer, except that a name without a record gets an error of its own.
Result<void> require_root(const Context& context, const auth::AuthInfo& user) {
  const auth::AuthStore& auth = context.memory.auth;
  if (!context.has_correction(Correction::OnlyRootCallsLookUpUsers))
    return old_require_root(auth, user);
  const auto allowed = auth.may_administer(user);
  const bool lacks_record = !user.username.empty() && !auth.users().contains(user.username);
  if (allowed || !lacks_record) return allowed;
  return fail(Errc::UserNotFound);
}

}  // namespace orrery::server
