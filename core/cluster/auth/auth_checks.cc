// Implements AuthStore's permission checks for requests.
// from: etcd server/auth/store.go (isOpPermitted, IsAdminPermitted), server/etcdserver/apply/apply_auth.go
#include <algorithm>

#include "auth/auth_store.h"
#include "base/safety_rules.h"

namespace orrery::auth {

using rpc::PermissionType;

// The apply lane changes users and roles in one phase, and a check takes one too. That stands in for etcd's locks.
Result<void> AuthStore::may(const AuthInfo& user, PermissionType type, BytesView key,
                            BytesView range_end) const {
  if (!enabled_) return {};
  /// Go on only if the request names a user.
  if (user.revision == 0) return fail(Errc::UserEmpty);
  // The request was authenticated before it entered the log. If users or roles have changed since, its password may no
  // longer be valid, so the client must authenticate again (etcd's ErrAuthOldRevision).
  /// Go on only if the request's auth revision is not older than the auth store's.
  if (!by_rule(SafetyRule::AuthRevisionCheck, user.revision >= revision_)) {
    return fail(Errc::AuthOldRevision);
  }
  // A token can outlive its user.
  /// Go on only if the user exists.
  if (!users_.contains(user.username)) {
    return fail(Errc::PermissionDenied);
  }
  if (has_role(user.username, std::string(kRoot))) return {};
  // The cache must be rebuilt after every restart and snapshot. A member with an empty one rejects writes that the
  // others apply (etcd #14355, #14571).
  const Permissions* permissions = cache_.find(user.username);
  const bool allowed = permissions != nullptr && permissions->allows(type, key, range_end);
  // Without this, any authenticated user could read and write every key (etcd's isOpPermitted).
  /// Go on only if the user's roles, taken together, permit this access.
  if (!by_rule(SafetyRule::CheckPermission, allowed)) {
    return fail(Errc::PermissionDenied);
  }
  return {};
}

Result<void> AuthStore::may_read(const AuthInfo& user, BytesView key, BytesView range_end) const {
  return may(user, PermissionType::Read, key, range_end);
}

Result<void> AuthStore::may_write(const AuthInfo& user, BytesView key, BytesView range_end) const {
  return may(user, PermissionType::Write, key, range_end);
}

// The auth revision is not checked, so an administrative request is never rejected as stale.
Result<void> AuthStore::may_administer(const AuthInfo& user) const {
  const auto known = is_authenticated(user);
  if (!known || !enabled_) return known;
  // A user who could manage users and roles could grant itself any permission (etcd's IsAdminPermitted).
  /// Go on only if the user has the role root.
  if (!by_rule(SafetyRule::AdminNeedsRoot, has_role(user.username, std::string(kRoot)))) {
    return fail(Errc::PermissionDenied);
  }
  return {};
}

Result<void> AuthStore::is_authenticated(const AuthInfo& user) const {
  if (!enabled_) return {};
  /// Go on only if the request names a user.
  if (user.username.empty()) return fail(Errc::UserEmpty);
  /// Go on only if the user exists.
  if (!users_.contains(user.username)) {
    return fail(Errc::PermissionDenied);
  }
  return {};
}

bool AuthStore::has_role(const std::string& user, const std::string& role) const {
  const rpc::UserRow* row = users_.find(user);
  return row != nullptr && std::ranges::find(row->roles, role) != row->roles.end();
}

}  // namespace orrery::auth
