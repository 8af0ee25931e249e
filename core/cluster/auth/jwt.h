// Builds and parses JSON Web Tokens, separating the claims, the signed bytes and the signature. Signing and
// verification are left to the caller.
//   from: RFC 7519, RFC 7515 (three parts in base64url); etcd server/auth/jwt.go (username, revision, exp)
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace orrery::auth {

struct TokenClaims {
  std::string username;
  std::uint64_t revision = 0;  // the auth revision when the user logged in
  // units: seconds. Unset if the token never expires.
  std::optional<std::int64_t> expires = {};
  std::optional<std::int64_t> not_before = {};
  std::optional<std::int64_t> issued_at = {};

  friend bool operator==(const TokenClaims&, const TokenClaims&) = default;
};

struct Jwt {
  std::string algorithm;     // "HS256"
  std::string signed_bytes;  // header and claims exactly as in the token
  std::string signature;     // decoded from base64
  TokenClaims claims;
};

// Returns the part of a token that is signed: the header and the claims, byte for byte as etcd's library writes them.
std::string jwt_body(std::string_view algorithm, const TokenClaims& claims);
// Joins the signed part and its signature into a token.
std::string join_jwt(std::string_view body, std::string_view signature);
// Does not verify the signature. Returns nothing unless the token has three parts, a username and a revision.
std::optional<Jwt> parse_jwt(std::string_view token);

// Returns the key for a world's internal JWTs. It differs per cluster but is not secret.
std::string world_jwt_key(std::uint64_t cluster_id);

}  // namespace orrery::auth
