// Issues and validates etcd's two kinds of auth token. A simple token is replicated through the log, and every member
// remembers it until it expires. A JWT is signed and carries the user, auth revision and expiry, so it needs no
// server state and cannot be revoked.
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

// Sixteen letters, from a number drawn by the proposing member.
std::string simple_token_prefix(std::uint64_t random);
// The log index in "<prefix>.<index>"; none = no such token can exist.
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
std::string make_jwt(const AuthInfo& who, std::int64_t expires, std::string_view key);
// Returns nothing if the token is malformed, has a bad signature or has expired.
std::optional<AuthInfo> read_jwt(std::string_view token, std::int64_t now, std::string_view key);

}  // namespace orrery::auth
