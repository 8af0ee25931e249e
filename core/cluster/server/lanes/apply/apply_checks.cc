// Decides whether an entry may reach the store: no alarm may forbid it, and its user must be permitted.
//   from: etcd server/etcdserver/apply (corrupt.go, apply.go: applierV3Capped)
#include <algorithm>

#include "mvcc/request.h"
#include "server/bugs.h"
#include "server/lanes/apply/apply_parts.h"

namespace orrery::server {

namespace {

bool is_blocked_when_corrupt(const rpc::Request& request);
bool takes_space(const Context& context, const rpc::Request& request);

}  // namespace

Result<void> may_apply(const Context& context, const rpc::InternalRequest& request) {
  const Alarms& alarms = context.memory.alarms;
  if (is_blocked_when_corrupt(request.request) &&
      !guards(!alarms.any(rpc::AlarmType::Corrupt), "no CORRUPT alarm is active")) {
    return fail(Errc::CorruptCluster);
  }
  if (takes_space(context, request.request) &&
      !guards(!alarms.any(rpc::AlarmType::NoSpace), "no NOSPACE alarm is active")) {
    return fail(Errc::NoSpace);
  }
  if (context.has_bug(Bug::LeaseRevokeWithoutRootToken) &&
      bug_revokes_unchecked(context, request.request)) {
    return {};
  }
  const auth::AuthInfo user{.username = request.username, .revision = request.auth_revision};
  return authorize_entry(context, user, request.request);
}

namespace {

bool is_blocked_when_corrupt(const rpc::Request& request) {
  return is_kv(request) || is_grant(request) ||
         lease_request<rpc::LeaseRevokeRequest>(request) != nullptr;
}

bool is_put_op(const rpc::RequestOp& op) {
  return holds_alternative<rpc::PutRequest>(op.request);
}

bool takes_space(const Context& context, const rpc::Request& request) {
  if (holds_alternative<rpc::PutRequest>(request) || is_grant(request)) return true;
  const auto* txn = get_if<rpc::TxnRequest>(&request);
  if (txn == nullptr) return false;
  if (context.release_does(Change::NestedPutsHitNoSpace)) return mvcc::has_put(*txn);
  return std::ranges::any_of(txn->success, is_put_op) ||
         std::ranges::any_of(txn->failure, is_put_op);
}

}  // namespace

bool is_grant(const rpc::Request& request) {
  return lease_request<rpc::LeaseGrantRequest>(request) != nullptr;
}

}  // namespace orrery::server
