#include "serve/server/jwt_translation.h"

#include <cstdint>
#include <optional>

#include "auth/certificate_user.h"
#include "auth/tokens.h"

namespace orrery::net {

namespace {

using std::chrono::nanoseconds;

constexpr std::size_t kMaxVerified = 256;
constexpr std::int64_t kSecond = 1'000'000'000;
// A token's lifetime is capped at this. units: seconds
constexpr std::int64_t kLongestLife = 100L * 365 * 24 * 3'600;
constexpr std::string_view kNobody = "nobody";

nanoseconds unix_time() {
  return std::chrono::duration_cast<nanoseconds>(
      std::chrono::system_clock::now().time_since_epoch());
}

std::string world_key(const sim::World& world) {
  return auth::world_jwt_key(world.member(1).plan().cluster_id);
}

// Checks the token's time limits against the host's clock. A missing limit does not apply.
bool is_valid_at(const auth::TokenClaims& claims, nanoseconds now) {
  const std::int64_t second = now.count() / kSecond;
  return claims.expires.value_or(second + 1) > second &&
         claims.not_before.value_or(second) <= second &&
         claims.issued_at.value_or(second) <= second;
}

// When the token ends, by the world's clock. units: seconds
std::int64_t world_end(const auth::TokenClaims& claims, nanoseconds now, Nanos world_now) {
  const std::int64_t second = now.count() / kSecond;
  const std::int64_t left =
      std::min(claims.expires.value_or(second + kLongestLife) - second, kLongestLife);
  return (world_now.value() + left * kSecond - now.count() % kSecond) / kSecond + 1;
}

const rpc::AuthenticateResponse* authenticated(const client::ExternalClientResponse& response) {
  const auto* auth = get_if<rpc::AuthResponse>(get_if<rpc::Response>(&response.what));
  return get_if<rpc::AuthenticateResponse>(auth);
}

client::ExternalClientResponse instead_of(const client::ExternalClientResponse& response,
                                          const Error& error) {
  return {.ticket = response.ticket, .error = error, .is_last = response.is_last};
}

}  // namespace

std::optional<auth::TokenClaims> JwtTranslation::claims_of(const std::string& token) {
  const auto found = verified_.find(token);
  if (found != verified_.end()) return found->second;
  const auto claims = key_->verify(token);
  if (!claims) return std::nullopt;
  if (verified_.size() >= kMaxVerified) verified_.clear();
  verified_.emplace(token, *claims);
  return claims;
}

void JwtTranslation::to_world(std::string& token, const sim::World& world) {
  if (key_ == nullptr || token.empty() || auth::name_in_certificate_word(token)) return;
  const auto claims = claims_of(token);
  const nanoseconds now = unix_time();
  if (!claims || !is_valid_at(*claims, now)) {
    token = kNobody;
    return;
  }
  token = auth::make_jwt({.username = claims->username, .revision = claims->revision},
                         world_end(*claims, now, world.now()), world_key(world));
}

std::optional<client::ExternalClientResponse> JwtTranslation::to_client(
    const client::ExternalClientResponse& response) const {
  const auto* answer = key_ == nullptr || response.error ? nullptr : authenticated(response);
  if (answer == nullptr) return std::nullopt;
  if (!key_->can_sign()) {
    return instead_of(response, {.code = Errc::Unmapped,
                                 .detail = "auth: token signing attempted with verify-only key"});
  }
  const auto own = auth::parse_jwt(answer->token);
  if (!own) return std::nullopt;
  const std::int64_t end = (unix_time() + key_->ttl()).count() / kSecond;
  const auto token = key_->sign(
      {.username = own->claims.username, .revision = own->claims.revision, .expires = end});
  if (!token) return instead_of(response, token.error());
  client::ExternalClientResponse out = response;
  rpc::AuthenticateResponse changed = *answer;
  changed.token = *token;
  out.what = rpc::Response(rpc::AuthResponse(std::move(changed)));
  return out;
}

}  // namespace orrery::net
