#include "serve/etcd/serving/auth_token.h"

#include <cerrno>
#include <chrono>
#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include "base/strings/go_duration.h"
#include "base/text.h"
#include "platform/files.h"
#include "platform/print.h"

namespace orrery::etcd {

namespace {

constexpr std::string_view kInvalid = "auth: invalid auth options";

using Pairs = std::map<std::string, std::string>;

std::vector<std::string> split(const std::string& text, char by) {
  std::vector<std::string> out(1);
  for (const char one : text) {
    if (one == by) {
      out.emplace_back();
    } else {
      out.back() += one;
    }
  }
  return out;
}

std::unexpected<Error> invalid_flag(const std::string& flag, std::string_view why) {
  return fail(Errc::InvalidArgument, text("--auth-token {}: {}", flag, why));
}

Result<Pairs> pairs_of(const std::string& flag) {
  Pairs out;
  const std::vector<std::string> parts = split(flag, ',');
  for (std::size_t i = 1; i < parts.size(); ++i) {
    const std::vector<std::string> pair = split(parts[i], '=');
    if (pair.size() != 2) {
      return invalid_flag(
          flag, text("invalid token specific option {} ({})", quoted(parts[i]), kInvalid));
    }
    if (!out.emplace(pair[0], pair[1]).second) {
      return invalid_flag(
          flag, text("invalid token specific option, duplicated parameters ({}) ({})", pair[0],
                     kInvalid));
    }
  }
  return out;
}

// Reads the file that the option `name` refers to. Returns an empty string if the option is not given.
Result<std::string> bytes_of(const std::string& flag, const Pairs& pairs, const std::string& name) {
  const auto found = pairs.find(name);
  if (found == pairs.end() || found->second.empty()) return std::string();
  auto bytes = platform::read_file(found->second);
  if (!bytes) return invalid_flag(flag, text("{}: {} ({})", name, bytes.error().detail, kInvalid));
  return bytes;
}

Result<net::TokenKeyOptions> key_options(const std::string& flag, const Pairs& pairs) {
  net::TokenKeyOptions out;
  if (const auto ttl = pairs.find("ttl"); ttl != pairs.end() && !ttl->second.empty()) {
    const auto time = parse_go_duration(ttl->second);
    if (!time) {
      return invalid_flag(
          flag, text("ttl: time: invalid duration {} ({})", quoted(ttl->second), kInvalid));
    }
    out.ttl = std::chrono::nanoseconds(time->value());
  }
  auto shown = bytes_of(flag, pairs, "pub-key");
  if (!shown) return fail(shown.error());
  auto secret = bytes_of(flag, pairs, "priv-key");
  if (!secret) return fail(secret.error());
  out.public_key = std::move(*shown);
  out.private_key = std::move(*secret);
  const auto method = pairs.find("sign-method");
  if (method == pairs.end() || !net::is_signing_method(method->second)) {
    return invalid_flag(flag,
                        text("sign-method: auth: invalid auth signature method; expected HS256, "
                             "RS256, PS256, ES256 or their 384 and 512 variants ({})",
                             kInvalid));
  }
  out.method = method->second;
  return out;
}

// As in etcd, unknown options only cause a warning.
void warn_of_unknown(const Pairs& pairs) {
  std::string unknown;
  for (const auto& [name, value] : pairs) {
    const bool known =
        name == "ttl" || name == "pub-key" || name == "priv-key" || name == "sign-method";
    if (!known) unknown += (unknown.empty() ? "" : " ") + name;
  }
  if (!unknown.empty())
    platform::err(text("orrery: --auth-token: unknown JWT options: [{}]\n", unknown));
}

// Which file is meant: "priv-key" becomes "priv-key=rsa.pem".
std::string with_file(std::string text, const Pairs& pairs) {
  for (const auto& [name, file] : pairs) {
    if (text.starts_with(name + ":")) text.insert(name.size(), "=" + file);
  }
  return text;
}

}  // namespace

Result<std::shared_ptr<const net::TokenKey>> parse_auth_token(const std::string& flag) {
  const std::string kind = flag.substr(0, flag.find(','));
  const auto pairs = pairs_of(flag);
  if (!pairs) return fail(pairs.error());
  if (kind == "simple") return std::shared_ptr<const net::TokenKey>();
  if (kind != "jwt") {
    return invalid_flag(
        flag, text("unknown token type: {}; expected simple or jwt ({})", kind, kInvalid));
  }
  const auto options = key_options(flag, *pairs);
  if (!options) return fail(options.error());
  warn_of_unknown(*pairs);
  auto key = net::TokenKey::make(*options);
  if (!key) return invalid_flag(flag, with_file(key.error().detail, *pairs));
  return key;
}

Result<void> set_auth_token(const std::string& flag, net::LiveServerOptions& options) {
  auto key = parse_auth_token(flag);
  if (!key) return fail(key.error());
  options.token_key = std::move(*key);
  if (options.token_key != nullptr) options.config.settings.users.jwt_tokens = true;
  return {};
}

}  // namespace orrery::etcd
