// Implements the checks that wrap etcd's applier: the corruption and no-space alarms, authorization and the quota.
// from: etcd server/etcdserver/apply/apply.go (applierV3Corrupt, applierV3Capped), apply_auth.go, quota.go
#include <algorithm>

#include "base/overloaded.h"
#include "base/safety_rules.h"
#include "mvcc/request.h"
#include "server/lanes/auth_policy.h"

namespace orrery::server {

// Attaching a key to a lease requires write permission on the lease's other keys, since they expire together.
Result<void> may_write_all(const VolatileState& run, const auth::AuthInfo& who, LeaseId id,
                           const Guards& guards) {
  for (const Blob& key : run.lessor.keys_of(id)) {
    const auto allowed = run.auth.may_write(who, key, {}, guards);
    if (!allowed) return allowed;
  }
  return {};
}

namespace {

bool is_blocked_when_corrupt(const rpc::Request& request) {
  const auto* lease = get_if<rpc::LeaseRequest>(&request);
  if (lease == nullptr) return request.index() <= 4;  // every request of KV
  return holds_alternative<rpc::LeaseGrantRequest>(*lease) ||
         holds_alternative<rpc::LeaseRevokeRequest>(*lease);
}

bool is_grant(const rpc::Request& request) {
  return lease_request<rpc::LeaseGrantRequest>(request) != nullptr;
}

std::int64_t cost_of(const rpc::Request& request, bool counts_inner);

bool takes_space(const Context& context, const rpc::Request& request) {
  if (holds_alternative<rpc::PutRequest>(request) || is_grant(request)) return true;
  const auto* txn = get_if<rpc::TxnRequest>(&request);
  if (txn == nullptr) return false;
  if (context.follows(PatchChange::NestedPutsHitNoSpace)) return mvcc::has_put(*txn);
  return cost_of(request, false) > 0;
}

Result<void> may_put(const VolatileState& run, const auth::AuthInfo& who,
                     const rpc::PutRequest& put, const Guards& guards) {
  auto allowed = run.auth.may_write(who, put.key, {}, guards);
  if (allowed) allowed = may_write_all(run, who, put.lease, guards);
  if (allowed && put.prev_kv) allowed = run.auth.may_read(who, put.key, {}, guards);
  return allowed;
}

Result<void> may_delete(const VolatileState& run, const auth::AuthInfo& who,
                        const rpc::DeleteRangeRequest& erase, const Guards& guards) {
  auto allowed = run.auth.may_write(who, erase.key, erase.range_end, guards);
  if (allowed && erase.prev_kv) {
    allowed = run.auth.may_read(who, erase.key, erase.range_end, guards);
  }
  return allowed;
}

Result<void> may_put_in_txn(const VolatileState& run, const Behavior& behavior,
                            const auth::AuthInfo& who, const rpc::PutRequest& put,
                            const Guards& guards) {
  auto allowed = run.auth.may_write(who, put.key, {}, guards);
  if (allowed && behavior.follows(PatchChange::TxnPutLeaseNeedsWrite)) {
    allowed = may_write_all(run, who, put.lease, guards);
  }
  const bool reads = put.prev_kv && behavior.follows(PatchChange::TxnPutPrevKvNeedsRead);
  return allowed && reads ? run.auth.may_read(who, put.key, {}, guards) : allowed;
}

Result<void> may_txn(const VolatileState& run, const Behavior& behavior, const auth::AuthInfo& who,
                     const rpc::TxnRequest& txn, const Guards& guards);

Result<void> may_op(const VolatileState& run, const Behavior& behavior, const auth::AuthInfo& who,
                    const rpc::RequestOp& op, const Guards& guards) {
  return visit(
      Overloaded{
          [](std::monostate) { return Result<void>(); },
          [&](const rpc::RangeRequest& r) {
            return run.auth.may_read(who, r.key, r.range_end, guards);
          },
          [&](const rpc::PutRequest& r) { return may_put_in_txn(run, behavior, who, r, guards); },
          [&](const rpc::DeleteRangeRequest& r) { return may_delete(run, who, r, guards); },
          [&](const rpc::TxnRequest& r) {
            const bool is_asked = behavior.follows(PatchChange::NestedTxnsAreAuthorized);
            return is_asked ? may_txn(run, behavior, who, r, guards) : Result<void>();
          },
      },
      op.request);
}

// Both branches must be allowed, whichever will be taken.
Result<void> may_txn(const VolatileState& run, const Behavior& behavior, const auth::AuthInfo& who,
                     const rpc::TxnRequest& txn, const Guards& guards) {
  for (const rpc::Compare& compare : txn.compare) {
    const auto allowed = run.auth.may_read(who, compare.key, compare.range_end, guards);
    if (!allowed) return allowed;
  }
  for (const auto* branch : {&txn.success, &txn.failure}) {
    for (const rpc::RequestOp& op : *branch) {
      // Otherwise a user could wrap any forbidden operation in a transaction (etcd's checkTxnReqsPermission).
      if (!guards.keeps(SafetyRule::CheckTxnPermissions)) continue;
      const auto allowed = may_op(run, behavior, who, op, guards);
      if (!allowed) return allowed;
    }
  }
  return {};
}

Result<void> may(const VolatileState& run, const Behavior& behavior, const auth::AuthInfo& who,
                 const rpc::LeaseRequest& request, const Guards& guards) {
  if (const auto* revoke = get_if<rpc::LeaseRevokeRequest>(&request)) {
    const bool is_root = behavior.follows(PatchChange::RootMayRevokeAnyLease) &&
                         run.auth.may_administer(who, guards);
    return is_root ? Result<void>() : may_write_all(run, who, revoke->id, guards);
  }
  const bool checks_grant = behavior.auth.checks_grant_and_compact_at_apply &&
                            holds_alternative<rpc::LeaseGrantRequest>(request);
  return checks_grant ? run.auth.is_authenticated(who, guards) : Result<void>();
}

Result<void> may(const VolatileState& run, const Behavior& behavior, const auth::AuthInfo& who,
                 const rpc::AuthRequest& request, const Guards& guards) {
  if (holds_alternative<rpc::InternalAuthenticateRequest>(request)) return {};
  if (holds_alternative<rpc::AuthStatusRequest>(request) && behavior.auth.status_is_public)
    return {};
  const auto admin = run.auth.may_administer(who, guards);
  if (admin) return admin;
  const auto* user = get_if<rpc::AuthUserGetRequest>(&request);
  const bool asks_of_itself = user != nullptr && user->name == who.username;
  const auto* role = get_if<rpc::AuthRoleGetRequest>(&request);
  const bool asks_of_own = role != nullptr && run.auth.has_role(who.username, role->role);
  return asks_of_itself || asks_of_own ? Result<void>() : admin;
}

Result<void> may(const VolatileState& run, const Behavior& behavior, const auth::AuthInfo& who,
                 const rpc::Request& request, const Guards& guards) {
  return visit(
      Overloaded{
          [&](const rpc::RangeRequest& r) {
            return run.auth.may_read(who, r.key, r.range_end, guards);
          },
          [&](const rpc::PutRequest& r) { return may_put(run, who, r, guards); },
          [&](const rpc::DeleteRangeRequest& r) { return may_delete(run, who, r, guards); },
          [&](const rpc::TxnRequest& r) { return may_txn(run, behavior, who, r, guards); },
          [&](const rpc::CompactionRequest&) {
            return behavior.auth.checks_grant_and_compact_at_apply
                       ? run.auth.may_administer(who, guards)
                       : Result<void>();
          },
          [&](const rpc::LeaseRequest& r) { return may(run, behavior, who, r, guards); },
          [&](const rpc::AuthRequest& r) { return may(run, behavior, who, r, guards); },
          [](const auto& /*decided at the api_server*/) { return Result<void>(); },
      },
      request);
}

std::int64_t cost_of(const rpc::PutRequest& put) {
  return 256 + static_cast<std::int64_t>(put.key.size() + put.value.size());
}

std::int64_t cost_of(const rpc::TxnRequest& txn, bool counts_inner);

std::int64_t cost_of(const std::vector<rpc::RequestOp>& ops, bool counts_inner) {
  std::int64_t out = 0;
  for (const rpc::RequestOp& op : ops) {
    if (const auto* put = get_if<rpc::PutRequest>(&op.request)) out += cost_of(*put);
    const auto* inner = counts_inner ? get_if<rpc::TxnRequest>(&op.request) : nullptr;
    if (inner != nullptr) out += cost_of(*inner, true);
  }
  return out;
}

// The dearer branch counts, whichever will be taken.
std::int64_t cost_of(const rpc::TxnRequest& txn, bool counts_inner) {
  return std::max(cost_of(txn.success, counts_inner), cost_of(txn.failure, counts_inner));
}

std::int64_t cost_of(const rpc::Request& request, bool counts_inner) {
  if (const auto* put = get_if<rpc::PutRequest>(&request)) return cost_of(*put);
  if (is_grant(request)) return 64;
  const auto* txn = get_if<rpc::TxnRequest>(&request);
  return txn == nullptr ? 0 : cost_of(*txn, counts_inner);
}

// etcd #11689: 3.2 revokes a lease without checking permissions on its keys, and 3.3 checks them. In a mixed cluster,
// one member applies an entry that another rejects, and their stores diverge.
bool ends_unasked(const BugSet& bugs, const rpc::Request& request) {
  return lease_request<rpc::LeaseRevokeRequest>(request) != nullptr &&
         bugs.has(Bug::LeaseRevokeWithoutRootToken) && !bugs.has(Bug::ApplyChecksLeasePerm);
}

}  // namespace

Result<void> may_apply(const Context& context, const rpc::InternalRequest& request) {
  const VolatileState& run = context.run;
  const Guards& guards = context.step.guards();
  if (is_blocked_when_corrupt(request.request) &&
      !guards(!run.alarms.any(rpc::AlarmType::Corrupt), "no CORRUPT alarm is active")) {
    return fail(Errc::CorruptCluster);
  }
  if (takes_space(context, request.request) &&
      !guards(!run.alarms.any(rpc::AlarmType::NoSpace), "no NOSPACE alarm is active")) {
    return fail(Errc::NoSpace);
  }
  if (ends_unasked(context.behavior().bugs, request.request)) return {};
  const auth::AuthInfo who{.username = request.username, .revision = request.auth_revision};
  return may(run, context.behavior(), who, request.request, guards);
}

bool fits_quota(const Context& context, const rpc::Request& request) {
  const std::int64_t quota = context.settings().store.quota_bytes;
  const std::int64_t cost =
      cost_of(request, context.follows(PatchChange::NestedPutsCountTowardQuota));
  const bool is_free = cost == 0 && (!holds_alternative<rpc::TxnRequest>(request) ||
                                     context.follows(PatchChange::TxnsWithoutPutsSkipQuota));
  if (is_free || quota < 0) return true;
  const auto size = static_cast<std::int64_t>(context.run.backend.size());
  return context.step.guards()(size + cost < quota, "the request fits the backend's quota",
                               {{"size", size}, {"cost", cost}, {"quota", quota}});
}

Result<void> may_read_txn(const Context& context, const auth::AuthInfo& who,
                          const rpc::TxnRequest& txn) {
  return may_txn(context.run, context.behavior(), who, txn, context.step.guards());
}

}  // namespace orrery::server
