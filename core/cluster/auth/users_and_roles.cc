// Changes users and roles. Every member makes these calls as it applies entries.
//
// Nearly all have the same shape: refuse what is invalid, store the new record, and bump the auth revision. One member
// puts its auth revision into a request, and the others compare that with theirs. So all must agree on exactly which
// calls bump it, even among those that change nothing.
//
//   from: etcd server/auth/store.go (AuthEnable, UserAdd, RoleAdd and those after them)
#include <algorithm>

#include "auth/auth_store.h"

namespace orrery::auth {

// ---- Switching auth on and off
//
// While auth is on, only the role root can manage it or switch it off. So the user root must have that role before, and
// nothing below may take it away, or the cluster would be locked for good.

Result<void> AuthStore::enable(Backend& backend) {
  if (enabled_) return {};
  /// Go on only if there is a user root.
  if (!users_.contains(kRoot)) return fail(Errc::RootUserNotExist);
  /// Go on only if the user root has the role root.
  if (!has_role(kRoot, kRoot)) return fail(Errc::RootRoleNotExist);
  set_enabled(backend, true);  // no bump: nobody has been authenticated while auth was off
  rebuild_cache();
  return {};
}

void AuthStore::disable(Backend& backend) {
  if (!enabled_) return;
  set_enabled(backend, false);
  tokens_.clear();
  bump_revision(backend);
}

// ---- Users

Result<void> AuthStore::add_user(Backend& backend, const rpc::AuthUserAddRequest& request,
                                 BytesView hash) {
  if (request.name.empty()) return fail(Errc::UserEmpty);
  if (users_.contains(request.name)) return fail(Errc::UserAlreadyExist);
  rpc::UserRow row;
  row.name = Blob(request.name);
  row.password = Blob(hash);
  row.options = request.options.value_or(rpc::UserAddOptions{});
  put_user(backend, request.name, std::move(row));
  bump_revision(backend);
  return {};
}

// From this entry on, the old password must be worth nothing. Its simple tokens are forgotten, and the bump stops its
// JWTs and the requests that are already on their way.
Result<void> AuthStore::change_password(Backend& backend, const std::string& name, BytesView hash) {
  if (!users_.contains(name)) return fail(Errc::UserNotFound);
  rpc::UserRow row = *users_.find(name);
  row.password = Blob(hash);
  put_user(backend, name, std::move(row));
  tokens_.forget_user(name);
  bump_revision(backend);
  return {};
}

Result<void> AuthStore::delete_user(Backend& backend, const std::string& name) {
  if (enabled_ && name == kRoot) return fail(Errc::InvalidAuthMgmt);
  if (!users_.contains(name)) return fail(Errc::UserNotFound);
  users_.erase(name);
  cache_.erase(name);
  backend.erase(backend::Bucket::AuthUsers, name);
  tokens_.forget_user(name);
  bump_revision(backend);
  return {};
}

Result<void> AuthStore::grant_role(Backend& backend, const std::string& user,
                                   const std::string& role) {
  if (!users_.contains(user)) return fail(Errc::UserNotFound);
  // The role root is built in, and needs no record.
  if (role != kRoot && !roles_.contains(role)) return fail(Errc::RoleNotFound);
  if (has_role(user, role)) return {};  // no bump
  rpc::UserRow row = *users_.find(user);
  row.roles.push_back(role);
  std::ranges::sort(row.roles);
  put_user(backend, user, std::move(row));
  bump_revision(backend);
  return {};
}

Result<void> AuthStore::revoke_role(Backend& backend, const std::string& user,
                                    const std::string& role) {
  if (enabled_ && user == kRoot && role == kRoot) return fail(Errc::InvalidAuthMgmt);
  if (!users_.contains(user)) return fail(Errc::UserNotFound);
  if (!has_role(user, role)) return fail(Errc::RoleNotGranted);
  rpc::UserRow row = *users_.find(user);
  std::erase(row.roles, role);
  put_user(backend, user, std::move(row));
  bump_revision(backend);
  return {};
}

// ---- Roles

Result<void> AuthStore::add_role(Backend& backend, const std::string& name) {
  if (name.empty()) return fail(Errc::RoleEmpty);
  if (roles_.contains(name)) return fail(Errc::RoleAlreadyExist);
  rpc::RoleRow row;
  row.name = Blob(name);
  put_role(backend, name, std::move(row));
  bump_revision(backend);
  return {};
}

Result<void> AuthStore::delete_role(Backend& backend, const std::string& name) {
  if (enabled_ && name == kRoot) return fail(Errc::InvalidAuthMgmt);
  if (!roles_.contains(name)) return fail(Errc::RoleNotFound);
  roles_.erase(name);
  backend.erase(backend::Bucket::AuthRoles, name);
  // A user who kept the name would silently get the permissions of the next role to be called so.
  const std::vector<std::string> users = list_users().users;
  for (const std::string& user : users) {
    if (!has_role(user, name)) continue;
    rpc::UserRow row = *users_.find(user);
    std::erase(row.roles, name);
    put_user(backend, user, std::move(row));
  }
  bump_revision(backend);
  return {};
}

namespace {

bool is_valid_range(const rpc::Permission& permission) {
  const Interval range = interval_of(permission.key.view(), permission.range_end.view());
  return !range.begin.empty() && (range.end.empty() || range.begin < range.end);
}

}  // namespace

// A role's permissions are sorted by key. Granting a range again replaces its type, and so can also take access away.
Result<void> AuthStore::grant_permission(Backend& backend,
                                         const rpc::AuthRoleGrantPermissionRequest& request) {
  if (!request.permission) return fail(Errc::PermissionNotGiven);
  const rpc::Permission& granted = *request.permission;
  if (rules_.checks_ranges && !is_valid_range(granted)) return fail(Errc::InvalidAuthMgmt);
  if (!roles_.contains(request.name)) return fail(Errc::RoleNotFound);
  rpc::RoleRow row = *roles_.find(request.name);
  // Like etcd, we look only at the first permission with this key. So if the role has [a, c) and then [a, f), granting
  // [a, f) again adds a copy, and the old type stays in force too.
  const auto first = std::ranges::find_if(
      row.permissions, [&](const rpc::Permission& old) { return old.key >= granted.key; });
  const bool is_same_range = first != row.permissions.end() && first->key == granted.key &&
                             first->range_end == granted.range_end;
  if (is_same_range) {
    first->type = granted.type;
  } else {
    row.permissions.push_back(granted);
    std::ranges::stable_sort(row.permissions, {}, &rpc::Permission::key);
  }
  put_role(backend, request.name, std::move(row));
  bump_revision(backend);
  return {};
}

// Only a range that was granted exactly so can be revoked. There is no cutting a hole into a larger one.
Result<void> AuthStore::revoke_permission(Backend& backend,
                                          const rpc::AuthRoleRevokePermissionRequest& request) {
  if (!roles_.contains(request.role)) return fail(Errc::RoleNotFound);
  rpc::RoleRow row = *roles_.find(request.role);
  const auto revoked = std::erase_if(row.permissions, [&](const rpc::Permission& old) {
    return old.key == request.key && old.range_end == request.range_end;
  });
  if (revoked == 0) return fail(Errc::PermissionNotGranted);
  put_role(backend, request.role, std::move(row));
  bump_revision(backend);
  return {};
}

// ---- Reading them

Result<rpc::AuthUserGetResponse> AuthStore::get_user(const std::string& name) const {
  const rpc::UserRow* user = users_.find(name);
  if (user == nullptr) return fail(Errc::UserNotFound);
  return rpc::AuthUserGetResponse{.header = {}, .roles = user->roles};
}

rpc::AuthUserListResponse AuthStore::list_users() const {
  rpc::AuthUserListResponse list;
  for (const auto& [name, row] : users_) list.users.push_back(name);
  return list;
}

Result<rpc::AuthRoleGetResponse> AuthStore::get_role(const std::string& name) const {
  const rpc::RoleRow* role = roles_.find(name);
  if (role == nullptr) return fail(Errc::RoleNotFound);
  return rpc::AuthRoleGetResponse{.header = {}, .permissions = role->permissions};
}

rpc::AuthRoleListResponse AuthStore::list_roles() const {
  rpc::AuthRoleListResponse list;
  for (const auto& [name, row] : roles_) list.roles.push_back(name);
  return list;
}

}  // namespace orrery::auth
