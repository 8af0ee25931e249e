#include "auth/jwt.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "base/json.h"
#include "base/json_string.h"
#include "base/text.h"

namespace orrery::auth {
namespace {

std::string base64_url(std::string_view bytes) {
  std::string out = base64(bytes);
  while (!out.empty() && out.back() == '=') out.pop_back();
  std::ranges::replace(out, '+', '-');
  std::ranges::replace(out, '/', '_');
  return out;
}

std::optional<std::string> from_base64_url(std::string_view encoded) {
  if (encoded.find_first_of("+/=") != std::string_view::npos) return std::nullopt;
  std::string padded(encoded);
  std::ranges::replace(padded, '-', '+');
  std::ranges::replace(padded, '_', '/');
  while (padded.size() % 4 != 0) padded += '=';
  return from_base64(padded);
}

Json object_in(std::string_view part) {
  const auto json = from_base64_url(part);
  return json ? parse_json(*json) : Json();
}

// Returns the integer part of any JSON number, as needed for JWT time claims: "17.5e1" is 175. Out-of-range values
// saturate.
std::optional<std::int64_t> number_in(const Json& object, const char* name) {
  constexpr std::int64_t kMax = std::numeric_limits<std::int64_t>::max();
  constexpr Json::number_float_t kBeyond = 0x1p63;
  const Json* number = json_member(object, name);
  if (number == nullptr || !number->is_number()) return std::nullopt;
  const auto value = number->get<Json::number_float_t>();
  if (value >= kBeyond) return kMax;
  return value <= -kBeyond ? -kMax : number->get<std::int64_t>();
}

}  // namespace

std::string jwt_body(std::string_view algorithm, const TokenClaims& claims) {
  const std::string header = text(R"({{"alg":"{}","typ":"JWT"}})", algorithm);
  const std::string payload =
      text(R"({{"exp":{},"revision":{},"username":{}}})", claims.expires.value_or(0),
           claims.revision, json_string(valid_utf8(claims.username), JsonEscapes::Go));
  return base64_url(header) + "." + base64_url(payload);
}

std::string join_jwt(std::string_view body, std::string_view signature) {
  return std::string(body) + "." + base64_url(signature);
}

std::optional<Jwt> parse_jwt(std::string_view token) {
  const std::size_t first = token.find('.');
  const std::size_t second = token.rfind('.');
  if (first == std::string_view::npos || first == second) return std::nullopt;
  const Json header = object_in(token.substr(0, first));
  const Json claims = object_in(token.substr(first + 1, second - first - 1));
  auto signature = from_base64_url(token.substr(second + 1));
  if (!header.is_object() || !claims.is_object() || !signature) return std::nullopt;
  const Json* algorithm = json_member(header, "alg");
  const Json* username = json_member(claims, "username");
  const auto revision = number_in(claims, "revision");
  const bool has_names = algorithm != nullptr && algorithm->is_string() && username != nullptr &&
                         username->is_string();
  if (!has_names || !revision || *revision < 0) return std::nullopt;
  return Jwt{.algorithm = algorithm->get<std::string>(),
             .signed_bytes = std::string(token.substr(0, second)),
             .signature = std::move(*signature),
             .claims = {.username = username->get<std::string>(),
                        .revision = static_cast<std::uint64_t>(*revision),
                        .expires = number_in(claims, "exp"),
                        .not_before = number_in(claims, "nbf"),
                        .issued_at = number_in(claims, "iat")}};
}

std::string world_jwt_key(std::uint64_t cluster_id) {
  return text("key of cluster {:x}", cluster_id);
}

}  // namespace orrery::auth
