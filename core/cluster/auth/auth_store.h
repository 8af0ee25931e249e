// AuthStore holds etcd's users and roles and authorizes requests.
//
// A user has roles, and a role permits reading or writing key ranges. Users and roles are replicated state, changed by
// log entries like the keys. A request passes two checks:
// 1. Authentication, on the member that receives it, turns its token into a user name (tokens.h).
// 2. Authorization compares the user's permissions with the keys. For a write, every member does this when it applies
//    the entry, so a permission revoked earlier in the log is already gone. Reads bypass the log, so the member that
//    serves one must check it.
// Authorization must cover every path to a key, including each operation inside a transaction. Only the role root may
// change users and roles, since any other user could otherwise grant itself everything.
//
// A password can change between the two checks. Every change to users or roles therefore increments the auth revision,
// a request carries the revision at which it was authenticated, and authorization rejects an older one. This makes the
// auth revision part of the state machine: a member whose revision differs rejects writes that the others apply, and
// its data silently diverges (etcd #11651).
//
// Example: at auth revision 10, alice's two roles let her read [a, m) and [m, z), and write [a, m).
//
//                            her request's auth revision  the store's  result
//   read [c, p)              10                           10           allowed
//   write c                  10                           10           allowed
//   write [c, p)             10                           10           permission denied
//   write c, after a change  10                           11           revision of auth store is old
//
// The buckets authUsers and authRoles map names to UserRow and RoleRow; the bucket auth holds authEnabled and
// authRevision (8 bytes, big-endian).
//
// Reading order: permissions.h, allows.cc and auth_checks.cc for authorization; tokens.h and auth_store.cc for
// authentication; auth_roles.cc; and auth_records.cc for what is stored. bcrypt.h, blowfish.h and jwt.h are standard
// algorithms.
//
//   invariant: the stored records match users(), roles(), revision() and enabled().
//   invariant: cache() has an entry for each user, built from that user's current roles.
//   differs: at each change of a user or role, etcd rebuilds every user's cached permissions. Orrery rebuilds those of
//            the users that the change affects.
//   in: auth_store.cc (enabling, users, tokens), auth_roles.cc, auth_checks.cc, auth_records.cc
//   from: etcd server/auth/store.go, range_perm_cache.go
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "auth/permissions.h"
#include "auth/tokens.h"
#include "backend/backend.h"
#include "base/condition_trace.h"
#include "base/containers/ordered_map.h"
#include "base/field_reflection.h"
#include "base/result.h"
#include "base/violation.h"
#include "proto/rpc/auth_messages.h"
#include "proto/rpc/rpc.h"

namespace orrery::auth {

using backend::Backend;

inline constexpr std::string_view kRoot = "root";  // the user, and the role

struct AuthRules {
  bool checks_ranges = true;     // refuse permissions on empty keys and inverted ranges (from 3.5)
  bool jwt = false;              // tokens are JWTs, not simple ones
  std::int64_t token_ttl = 300;  // units: seconds
  std::string jwt_key;           // the cluster's secret

  ORRERY_FIELDS(checks_ranges, jwt, token_ttl, jwt_key);
  friend bool operator==(const AuthRules&, const AuthRules&) = default;
};

class AuthStore {
 public:
  AuthStore() = default;

  explicit AuthStore(AuthRules rules) : rules_(std::move(rules)) {}

  bool enabled() const { return enabled_; }
  std::uint64_t revision() const { return revision_; }
  const OrderedMap<std::string, rpc::UserRow>& users() const { return users_; }
  const OrderedMap<std::string, rpc::RoleRow>& roles() const { return roles_; }
  const OrderedMap<std::string, Permissions>& cache() const { return cache_; }
  const SimpleTokens& tokens() const { return tokens_; }
  const AuthRules& rules() const { return rules_; }
  void set_token_ttl(std::int64_t seconds) { rules_.token_ttl = seconds; }

  // -- enabling and disabling. Errors: RootUserNotExist, RootRoleNotExist
  Result<void> enable(Backend& backend);
  void disable(Backend& backend);

  // -- users. Errors: UserEmpty, UserAlreadyExist, UserNotFound, RoleNotFound, RoleNotGranted, InvalidAuthMgmt
  // `hash` is the bcrypt hash; empty = none, for a user without a password.
  Result<void> add_user(Backend& backend, const rpc::AuthUserAddRequest& request, BytesView hash);
  Result<void> change_password(Backend& backend, const std::string& name, BytesView hash);
  Result<void> delete_user(Backend& backend, const std::string& name);
  Result<void> grant_role(Backend& backend, const std::string& user, const std::string& role);
  Result<void> revoke_role(Backend& backend, const std::string& user, const std::string& role);
  Result<rpc::AuthUserGetResponse> get_user(const std::string& name) const;
  rpc::AuthUserListResponse list_users() const;

  // -- roles. Errors: RoleEmpty, RoleAlreadyExist, RoleNotFound, PermissionNotGiven,
  // PermissionNotGranted, InvalidAuthMgmt
  Result<void> add_role(Backend& backend, const std::string& name);
  Result<void> delete_role(Backend& backend, const std::string& name);
  Result<void> grant_permission(Backend& backend,
                                const rpc::AuthRoleGrantPermissionRequest& request);
  Result<void> revoke_permission(Backend& backend,
                                 const rpc::AuthRoleRevokePermissionRequest& request);
  Result<rpc::AuthRoleGetResponse> get_role(const std::string& name) const;
  rpc::AuthRoleListResponse list_roles() const;

  // -- authentication
  // Returns the auth revision at which the password was verified. Errors: AuthNotEnabled, AuthFailed.
  Result<std::uint64_t> check_password(const std::string& name, const std::string& password) const;
  // Errors: AuthNotEnabled, AuthFailed.
  Result<std::string> assign_token(const std::string& name, const std::string& prefix,
                                   std::uint64_t index, Nanos now);
  // Returns nothing for an unknown token. Using a simple token extends its lifetime.
  std::optional<AuthInfo> info_of(const std::string& token, Nanos now);
  void expire_tokens(Nanos now) { tokens_.expire(now); }

  // -- authorization (auth_checks.cc). Errors: UserEmpty, AuthOldRevision, PermissionDenied
  Result<void> may_read(const AuthInfo& user, BytesView key, BytesView range_end) const;
  Result<void> may_write(const AuthInfo& user, BytesView key, BytesView range_end) const;
  Result<void> may_administer(const AuthInfo& user) const;
  // Succeeds for any existing user.
  Result<void> is_authenticated(const AuthInfo& user) const;
  bool has_role(const std::string& user, const std::string& role) const;

  // -- restart (auth_records.cc). Fails with Corrupt, naming the record.
  Result<void> restore(const Backend& backend);
  // Simple tokens are not in the backend, so those from before a snapshot must be carried over.
  void keep_tokens(SimpleTokens tokens) { tokens_ = std::move(tokens); }

  // -- historical bugs
  // Leaves the cache empty until a user or role changes, so that only root is permitted anything (etcd #14355, #14571).
  void bug_forget_permissions() { cache_.clear(); }
  // Simple tokens are issued but not stored, until the next restart (etcd #13172).
  void bug_switch_provider_off() { provider_off_ = true; }
  bool provider_is_off() const { return provider_off_; }

  template <class F>
  void fields(F&& f) const {
    f("rules_", rules_), f("enabled_", enabled_), f("revision_", revision_), f("users_", users_);
    f("roles_", roles_), f("cache_", cache_), f("tokens_", tokens_);
    if (provider_off_) f("provider_off_", provider_off_);
  }
  friend bool operator==(const AuthStore&, const AuthStore&) = default;

 private:
  Result<void> may(const AuthInfo& user, rpc::PermissionType type, BytesView key,
                   BytesView range_end) const;
  void put_user(Backend& backend, const std::string& name, rpc::UserRow row);
  void put_role(Backend& backend, const std::string& name, rpc::RoleRow row);
  void write_enabled(Backend& backend) const;
  void bump(Backend& backend);
  void refresh_cache(const std::string& user);
  void add_to_cache(const std::string& user);
  void refresh_cache();

  AuthRules rules_;
  bool enabled_ = false;
  std::uint64_t revision_ = 1;
  OrderedMap<std::string, rpc::UserRow> users_;
  OrderedMap<std::string, rpc::RoleRow> roles_;
  OrderedMap<std::string, Permissions> cache_;
  SimpleTokens tokens_;
  bool provider_off_ = false;
};

// Checks the store against its backend records.
Violations violations(const AuthStore& store, const Backend& backend);

}  // namespace orrery::auth
