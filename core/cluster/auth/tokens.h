// Issues and validates etcd's two kinds of auth token, which spare a client the slow password check on each request.
//
// A simple token is replicated through the log, and every member remembers it until it expires. It names only the user,
// and a request gets the member's auth revision on arrival. A JWT is signed and carries the user, auth revision and
// expiry, so it needs no server state and cannot be revoked. Only the auth revision check (auth_store.h) stops a JWT
// that was issued before a password change.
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

// The caller's identity, from its token. The user name is empty for an unauthenticated request.
struct AuthInfo {
  std::string username;
  std::uint64_t revision = 0;

  ORRERY_FIELDS(username, revision);
  friend bool operator==(const AuthInfo&, const AuthInfo&) = default;
};

// Derives sixteen letters from a random number that the proposing member chose.
std::string simple_token_prefix(std::uint64_t random);
// Returns the log index in "<prefix>.<index>", or nothing if the token is malformed.
std::optional<std::uint64_t> token_index(std::string_view token);

class SimpleTokens {
 public:
  void assign(const std::string& token, const std::string& username, Nanos expiry);
  // Returns the token's user and extends the token until `expiry`, or returns null for an unknown token.
  const std::string* use(const std::string& token, Nanos expiry);
  void forget_user(const std::string& username);
  void clear() { tokens_.clear(); }
  // Removes the expired tokens.
  void expire(Nanos now);
  std::optional<Nanos> next_expiry() const;
  std::size_t size() const { return tokens_.size(); }

  struct Row {
    std::string username;
    Nanos expiry;

    ORRERY_FIELDS(username, expiry);
    friend bool operator==(const Row&, const Row&) = default;
  };

  const OrderedMap<std::string, Row>& rows() const { return tokens_; }

  ORRERY_FIELDS(tokens_);
  friend bool operator==(const SimpleTokens&, const SimpleTokens&) = default;

 private:
  OrderedMap<std::string, Row> tokens_;
};

// units: `expires` is seconds of virtual time
std::string make_jwt(const AuthInfo& user, std::int64_t expires, std::string_view key);
// Returns nothing if the token is malformed, has a bad signature or has expired.
std::optional<AuthInfo> read_jwt(std::string_view token, std::int64_t now, std::string_view key);

}  // namespace orrery::auth
