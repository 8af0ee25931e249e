// A token stands for a login, and spares each request the slow password check. etcd has two kinds, of which a cluster
// uses one. They differ in who remembers the login.
//
//                        a simple token                          a JSON Web Token (JWT)
//   it is                random letters and a log index          the user, auth revision and expiry, signed
//   a member keeps       a table of tokens, in memory            only the key that signs them
//   it expires           after five minutes without use          five minutes after the login
//   a new password       removes it from the table               makes its auth revision stale (auth_store.h)
//
// A simple token looks like "kXbRfwQaZpLmTnVc.42". The letters make it hard to guess. The index is that of the login's
// entry: a member that has not applied entry 42 yet knows that it must wait, and not call the token invalid
// (token_can_be_known, in server/calls/handler_lane.cc).
//
//   from: etcd server/auth/simple_token.go, jwt.go; RFC 7519 (HS256)
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/containers/ordered_map.h"
#include "base/field_reflection.h"
#include "base/strong_types.h"

namespace orrery::auth {

// What authentication finds out about a request. Without a token, the name is empty and the revision is 0.
struct AuthInfo {
  std::string username;
  std::uint64_t revision = 0;  // the auth revision at which the user was authenticated

  ORRERY_FIELDS(username, revision);
  friend bool operator==(const AuthInfo&, const AuthInfo&) = default;
};

// ---- Simple tokens

// Derives a token's sixteen letters from a random number.
std::string simple_token_prefix(std::uint64_t random);
// Returns a token's log index, or nothing if the token is malformed.
std::optional<std::uint64_t> token_index(std::string_view token);

// Every member has this table, but sees only the uses that come to it. So a token can stay alive at the member that its
// client calls, and meanwhile expire at the others.
class SimpleTokens {
 public:
  struct Row {
    std::string username;
    Nanos expiry;

    ORRERY_FIELDS(username, expiry);
    friend bool operator==(const Row&, const Row&) = default;
  };

  void assign(const std::string& token, const std::string& username, Nanos expiry);
  // Returns the token's user and extends the token until `expiry`, or returns null for an unknown token.
  const std::string* use(const std::string& token, Nanos expiry);

  void forget_user(const std::string& username);
  // Forgets the tokens that have expired. Until then, they still work.
  void expire(Nanos now);
  std::optional<Nanos> next_expiry() const;
  void clear() { tokens_.clear(); }

  std::size_t size() const { return tokens_.size(); }
  const OrderedMap<std::string, Row>& rows() const { return tokens_; }

  ORRERY_FIELDS(tokens_);
  friend bool operator==(const SimpleTokens&, const SimpleTokens&) = default;

 private:
  OrderedMap<std::string, Row> tokens_;
};

// ---- JWTs

// A JWT counts time in whole seconds, and so do `expires` and `now` below.
std::int64_t jwt_time(Nanos time);
std::string make_jwt(const AuthInfo& user, std::int64_t expires, std::string_view key);
// Returns nothing if the token is malformed, has a bad signature or has expired.
std::optional<AuthInfo> read_jwt(std::string_view token, std::int64_t now, std::string_view key);

}  // namespace orrery::auth
