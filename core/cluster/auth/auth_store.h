// Auth: who may read and write which keys.
//
// A user has a password and some roles, and a role permits reading or writing some key ranges. The role root may do
// everything, and only it may change users and roles. On one machine, that would be one lookup per request. Here the
// users and roles are replicated state, which entries change while other requests are on their way. So the question is
// not only who may do what, but as of when.
//
// Checking a password is slow on purpose, so a client logs in once, and gets a token. Each request then passes two
// checks. Authentication turns its token into a user. Authorization compares that user's permissions with its keys.
//
//   the client           the member that it calls             every member, when it applies the entry
//
//   name, password ----> checks the password, and ----------> issues a token
//                        proposes a login entry
//   put, token --------> authenticates: "this is alice, ----> authorizes: "may alice write this key,
//                        at auth revision 10"                 and is the auth revision still 10?"
//
// Why is a write authorized so late? The member that receives it may be behind, or an entry that revokes the permission
// may get into the log just ahead of it. When the entry is applied, there is no such doubt: every member has the users
// and roles as of that place in the log, and so reaches the same verdict. A read has no entry, so the member that
// serves it authorizes it.
//
// That leaves a gap between the two checks. Suppose a thief sends a put with alice's token, and a change of her
// password gets into the log just ahead of it. The put's entry says only "alice", and she may still write. So the store
// counts every change to users or roles, and calls the count its auth revision. A read or write carries the auth
// revision at which it was authenticated, and is refused if that is out of date. The client then logs in again, which
// alice can do and the thief cannot.
//
// Example: at auth revision 10, alice's two roles let her read [a, m) and [m, z), and write [a, m).
//
//                            her request's auth revision  the store's  result
//   read [c, p)              10                           10           allowed
//   write c                  10                           10           allowed
//   write [c, p)             10                           10           permission denied
//   write c, after a change  10                           11           revision of auth store is old
//
// All of this is part of the state machine. A member whose permissions or auth revision differ from the others' refuses
// a write that they apply, and from then on its keys differ too, without any error (etcd #11651).
//
// Read tokens.h next, for the two kinds of token, simple ones and JWTs, and then auth_store.cc, which follows the
// diagram. permissions.h compares ranges, users_and_roles.cc makes the changes, and auth_records.cc stores them in the
// backend, the member's database on disk. The callers are in server/: auth/auth_calls.cc logs in,
// calls/request_checks.cc authenticates, and auth/apply_auth.cc authorizes. You can skip the other files here, which
// have standard algorithms and what the simulator needs, and ORRERY_FIELDS, which lists a type's state for it.
// Encryption is not our subject, and neither is trust between members: a caller that poses as a peer of a member gets
// all the data.
//
// Some marks in the code are for the debugger. It shows a comment with three slashes to explain the condition below it.
// It can switch a safety rule off, to show what the rule prevents: read follows(rule) as true, and by_rule(rule, c) as
// c. And it can bring back one of etcd's old bugs: read has_bug(bug) as false.
//
//   invariant: the stored records match users(), roles(), revision() and enabled().
//   invariant: cache() has an entry for each user, built from that user's current roles.
//   differs: at each change of a user or role, etcd rebuilds every user's cached permissions. Orrery rebuilds those of
//            the users that the change affects.
//   from: etcd server/auth/store.go, range_perm_cache.go
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "auth/permissions.h"
#include "auth/tokens.h"
#include "backend/backend.h"
#include "base/containers/ordered_map.h"
#include "base/field_reflection.h"
#include "base/result.h"
#include "base/violation.h"
#include "proto/rpc/auth_messages.h"
#include "proto/rpc/rpc.h"

namespace orrery::auth {

using backend::Backend;

inline constexpr std::string_view kRoot = "root";  // the name of a user, and of a role

// The store's configuration, which the server derives from its flags and its release.
struct AuthRules {
  bool checks_ranges = true;     // granting an empty range is an error, as from etcd 3.5
  bool jwt = false;              // tokens are JWTs, and not simple ones
  std::int64_t token_ttl = 300;  // units: seconds
  std::string jwt_key;           // the secret with which all members sign JWTs
  // Correction::BackwardRangesAreSearchedAsInEtcd, which follows from the server model.
  bool misses_backward_ranges = true;  // not state

  ORRERY_FIELDS(checks_ranges, jwt, token_ttl, jwt_key);
  friend bool operator==(const AuthRules&, const AuthRules&) = default;
};

// Each call is atomic, which stands in for etcd's locks.
class AuthStore {
 public:
  AuthStore() = default;

  explicit AuthStore(AuthRules rules) : rules_(std::move(rules)) {}

  // ---- Authentication (auth_store.cc)

  // Returns the auth revision at which the password was right.
  Result<std::uint64_t> check_password(const std::string& name, const std::string& password) const;
  // Applies the login in the entry at `index`, and returns its token. A simple token begins with `prefix`.
  Result<std::string> assign_token(const std::string& name, const std::string& prefix,
                                   std::uint64_t index, Nanos now);
  // Returns the token's user, or nothing if the token is invalid.
  std::optional<AuthInfo> info_of(const std::string& token, Nanos now);
  void expire_tokens(Nanos now) { tokens_.expire(now); }

  // ---- Authorization (auth_store.cc). While auth is off, everything is allowed.

  // interval_of (permissions.h) says which keys `key` and `range_end` name.
  Result<void> may_read(const AuthInfo& user, BytesView key, BytesView range_end) const;
  Result<void> may_write(const AuthInfo& user, BytesView key, BytesView range_end) const;
  // Needs the role root.
  Result<void> may_administer(const AuthInfo& user) const;
  // Needs only a user that exists.
  Result<void> is_authenticated(const AuthInfo& user) const;
  bool has_role(std::string_view user, std::string_view role) const;

  // ---- Users and roles (users_and_roles.cc). A change that is refused leaves no trace.

  Result<void> enable(Backend& backend);
  void disable(Backend& backend);

  // `hash` is the password's slow, salted hash (bcrypt), or empty for a user without a password.
  Result<void> add_user(Backend& backend, const rpc::AuthUserAddRequest& request, BytesView hash);
  Result<void> change_password(Backend& backend, const std::string& name, BytesView hash);
  Result<void> delete_user(Backend& backend, const std::string& name);
  Result<void> grant_role(Backend& backend, const std::string& user, const std::string& role);
  Result<void> revoke_role(Backend& backend, const std::string& user, const std::string& role);

  Result<void> add_role(Backend& backend, const std::string& name);
  Result<void> delete_role(Backend& backend, const std::string& name);
  Result<void> grant_permission(Backend& backend,
                                const rpc::AuthRoleGrantPermissionRequest& request);
  Result<void> revoke_permission(Backend& backend,
                                 const rpc::AuthRoleRevokePermissionRequest& request);

  Result<rpc::AuthUserGetResponse> get_user(const std::string& name) const;
  rpc::AuthUserListResponse list_users() const;
  Result<rpc::AuthRoleGetResponse> get_role(const std::string& name) const;
  rpc::AuthRoleListResponse list_roles() const;

  // ---- After a restart or a snapshot (auth_records.cc)

  // Reloads everything but the simple tokens, which are not stored. After a snapshot, the caller hands those back.
  Result<void> restore(const Backend& backend);
  void keep_tokens(SimpleTokens tokens) { tokens_ = std::move(tokens); }

  // ---- Accessors, and what the simulator needs

  bool enabled() const { return enabled_; }
  std::uint64_t revision() const { return revision_; }
  const OrderedMap<std::string, rpc::UserRow>& users() const { return users_; }
  const OrderedMap<std::string, rpc::RoleRow>& roles() const { return roles_; }
  const OrderedMap<std::string, Permissions>& cache() const { return cache_; }
  const SimpleTokens& tokens() const { return tokens_; }
  const AuthRules& rules() const { return rules_; }
  void set_token_ttl(std::int64_t seconds) { rules_.token_ttl = seconds; }

  // Bugs #14355 and #14571: the cache stays empty until a user or role changes, so only root is permitted anything.
  void bug_forget_permissions() { cache_.clear(); }
  // Bug #13172: simple tokens are issued but not remembered, until a restart or until auth is switched on again.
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

  // These change the memory and the backend together (auth_records.cc).
  void put_user(Backend& backend, const std::string& name, rpc::UserRow row);
  void put_role(Backend& backend, const std::string& name, rpc::RoleRow row);
  void set_enabled(Backend& backend, bool is_enabled);
  void bump_revision(Backend& backend);

  Permissions merged_permissions(const rpc::UserRow& user) const;
  void refresh_cache(const std::string& user);
  void rebuild_cache();

  AuthRules rules_;
  bool enabled_ = false;
  std::uint64_t revision_ = 1;                   // the auth revision
  OrderedMap<std::string, rpc::UserRow> users_;  // each with its password's hash and its roles
  OrderedMap<std::string, rpc::RoleRow> roles_;  // each with its permissions
  OrderedMap<std::string, Permissions> cache_;   // for each user, what all its roles permit
  SimpleTokens tokens_;
  bool provider_off_ = false;  // set only by bug #13172
};

// Checks the two invariants above (invariants.cc).
Violations violations(const AuthStore& store, const Backend& backend);

}  // namespace orrery::auth
