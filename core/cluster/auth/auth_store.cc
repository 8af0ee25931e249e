// Follows a client through the auth store: it logs in, its token is turned back into a user, and that user's request is
// authorized.
//   from: etcd server/auth/store.go (CheckPassword, Authenticate, AuthInfoFromCtx, isOpPermitted, IsAdminPermitted)
#include "auth/auth_store.h"

#include <algorithm>

#include "auth/backward_range.h"
#include "auth/certificate_user.h"
#include "auth/simulated_passwords.h"
#include "base/safety_rules.h"
#include "base/text.h"

namespace orrery::auth {

using rpc::PermissionType;

// ---- Logging in

// Only the member that receives the login does this. An unknown name gets the same error as a wrong password, so that
// the error does not give away who has an account.
Result<std::uint64_t> AuthStore::check_password(const std::string& name,
                                                const std::string& password) const {
  if (!enabled_) return fail(Errc::AuthNotEnabled);
  const rpc::UserRow* user = users_.find(name);
  if (user == nullptr) return fail(Errc::AuthFailed);
  if (user->options && user->options->no_password) {
    return fail(Errc::Unmapped,
                "auth: authentication failed, password was given for no password user");
  }
  const BytesView stored_hash = user->password.view();
  if (!verify_password(stored_hash, password)) return fail(Errc::AuthFailed);
  return revision_;
}

// Every member does this when it applies the login's entry, so the client can take its token to any of them.
Result<std::string> AuthStore::assign_token(const std::string& name, const std::string& prefix,
                                            std::uint64_t index, Nanos now) {
  if (!enabled_) return fail(Errc::AuthNotEnabled);
  if (!users_.contains(name)) return fail(Errc::AuthFailed);
  const Nanos expiry = now + seconds(rules_.token_ttl).value();
  if (rules_.jwt) {
    const AuthInfo user{.username = name, .revision = revision_};
    return make_jwt(user, jwt_time(expiry), rules_.jwt_key);
  }
  std::string token = text("{}.{}", prefix, index);
  if (provider_off_) return token;  // only with bug #13172
  tokens_.assign(token, name, expiry);
  return token;
}

// ---- Authentication: who is calling?

std::optional<AuthInfo> AuthStore::info_of(const std::string& token, Nanos now) {
  // A client with a TLS certificate needs no login. The API server verifies it, and puts the name in it where the
  // token would be, in a form that it accepts from no client.
  if (const auto name = name_in_certificate_word(token)) {
    return AuthInfo{.username = *name, .revision = revision_};
  }
  // A JWT cannot be taken back, so it keeps the auth revision of its login, and goes stale with the next change.
  if (rules_.jwt) return read_jwt(token, jwt_time(now), rules_.jwt_key);
  // A simple token is forgotten when the password changes. One that we still know is therefore good as of now.
  const Nanos new_expiry = now + seconds(rules_.token_ttl).value();
  const std::string* name = tokens_.use(token, new_expiry);
  if (name == nullptr) return std::nullopt;
  return AuthInfo{.username = *name, .revision = revision_};
}

// ---- Authorization: may this user do that?

// The verdict depends only on the request and on replicated state, never on a token or a clock.
Result<void> AuthStore::may(const AuthInfo& user, PermissionType type, BytesView key,
                            BytesView range_end) const {
  if (!enabled_) return {};
  /// Go on only if the request names a user.
  if (user.revision == 0) return fail(Errc::UserEmpty);  // auth revisions begin at 1

  // Some user or role may have changed since the request was authenticated. We cannot tell whether it was this user's
  // password, so any change makes the client log in again.
  /// Go on only if the request's auth revision is not older than the auth store's.
  if (!by_rule(SafetyRule::AuthRevisionCheck, user.revision >= revision_)) {
    return fail(Errc::AuthOldRevision);
  }

  // A certificate, for one, can name a user who has no record.
  /// Go on only if the user exists.
  if (!users_.contains(user.username)) return fail(Errc::PermissionDenied);
  if (has_role(user.username, kRoot)) return {};

  const Permissions* permissions = cache_.find(user.username);
  // Without this, anybody who can log in could read and write every key.
  const bool allowed = permissions != nullptr && permissions->allows(type, key, range_end);
  /// Go on only if the user's roles, taken together, permit this access.
  if (!by_rule(SafetyRule::CheckPermission, allowed)) {
    return fail(Errc::PermissionDenied);
  }

  // etcd's search can miss the permission for a range that ends before it begins.
  if (refuses_backward_range(rules_, permissions, type, key, range_end))
    return fail(Errc::PermissionDenied);
  return {};
}

Result<void> AuthStore::may_read(const AuthInfo& user, BytesView key, BytesView range_end) const {
  return may(user, PermissionType::Read, key, range_end);
}

Result<void> AuthStore::may_write(const AuthInfo& user, BytesView key, BytesView range_end) const {
  return may(user, PermissionType::Write, key, range_end);
}

// As in etcd, this ignores the auth revision, so an administrator's request is never refused as stale.
Result<void> AuthStore::may_administer(const AuthInfo& user) const {
  if (!enabled_) return {};
  if (const auto known = is_authenticated(user); !known) return known;
  // Anybody who may change users and roles can grant themselves every permission.
  /// Go on only if the user has the role root.
  if (!by_rule(SafetyRule::AdminNeedsRoot, has_role(user.username, kRoot))) {
    return fail(Errc::PermissionDenied);
  }
  return {};
}

Result<void> AuthStore::is_authenticated(const AuthInfo& user) const {
  if (!enabled_) return {};
  /// Go on only if the request names a user.
  if (user.username.empty()) return fail(Errc::UserEmpty);
  /// Go on only if the user exists.
  if (!users_.contains(user.username)) return fail(Errc::PermissionDenied);
  return {};
}

bool AuthStore::has_role(std::string_view user, std::string_view role) const {
  const rpc::UserRow* row = users_.find(user);
  return row != nullptr && std::ranges::find(row->roles, role) != row->roles.end();
}

}  // namespace orrery::auth
