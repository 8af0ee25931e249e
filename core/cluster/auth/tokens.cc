#include "auth/tokens.h"

#include <vector>

#include "auth/jwt.h"
#include "base/digest.h"
#include "base/hashes/sha.h"
#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::auth {

// ---- Simple tokens

std::string simple_token_prefix(std::uint64_t random) {
  static constexpr std::string_view kLetters =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
  std::string out;
  for (std::uint64_t i = 0; i < 16; ++i) out += kLetters[combine(random, i) % kLetters.size()];
  return out;
}

std::optional<std::uint64_t> token_index(std::string_view token) {
  const std::size_t dot = token.find('.');
  if (dot == std::string_view::npos || token.find('.', dot + 1) != std::string_view::npos) {
    return std::nullopt;
  }
  return whole_number(token.substr(dot + 1));
}

void SimpleTokens::assign(const std::string& token, const std::string& username, Nanos expiry) {
  tokens_.put(token, {.username = username, .expiry = expiry});
}

const std::string* SimpleTokens::use(const std::string& token, Nanos expiry) {
  Row* row = tokens_.edit(token);
  if (row == nullptr) return nullptr;
  row->expiry = expiry;
  return &row->username;
}

void SimpleTokens::forget_user(const std::string& username) {
  std::vector<std::string> gone;
  for (const auto& [token, row] : tokens_) {
    if (row.username == username) gone.push_back(token);
  }
  for (const std::string& token : gone) tokens_.erase(token);
}

void SimpleTokens::expire(Nanos now) {
  std::vector<std::string> gone;
  for (const auto& [token, row] : tokens_) {
    if (row.expiry <= now) gone.push_back(token);
  }
  for (const std::string& token : gone) tokens_.erase(token);
}

std::optional<Nanos> SimpleTokens::next_expiry() const {
  std::optional<Nanos> earliest;
  for (const auto& [token, row] : tokens_) {
    if (!earliest || row.expiry < *earliest) earliest = row.expiry;
  }
  return earliest;
}

// ---- JWTs. jwt.h has their text format.

constexpr std::string_view kAlgorithm = "HS256";  // the signature is an HMAC with SHA-256

std::int64_t jwt_time(Nanos time) {
  return time.value() / seconds(1).value();
}

std::string make_jwt(const AuthInfo& user, std::int64_t expires, std::string_view key) {
  const std::string body = jwt_body(
      kAlgorithm, {.username = user.username, .revision = user.revision, .expires = expires});
  return join_jwt(body, hmac_sha256(key, body));
}

std::optional<AuthInfo> read_jwt(std::string_view token, std::int64_t now, std::string_view key) {
  const auto jwt = parse_jwt(token);
  // The token names its own algorithm. If we went by that, a forger would simply name "none".
  if (!jwt || jwt->algorithm != kAlgorithm) return std::nullopt;
  if (jwt->signature != hmac_sha256(key, jwt->signed_bytes)) return std::nullopt;
  const std::optional<std::int64_t>& expires = jwt->claims.expires;
  if (!expires || *expires <= now) return std::nullopt;
  return AuthInfo{.username = jwt->claims.username, .revision = jwt->claims.revision};
}

}  // namespace orrery::auth
