// Represents a user who is authenticated by the common name of a TLS client certificate, in place of a token. Only
// the API server creates this form; if a client sends it, it is treated as an invalid token.
//   from: etcd server/auth/store.go (AuthInfoFromTLS): the common name is the user, at the current auth revision
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "base/text.h"

namespace orrery::auth {

inline constexpr std::string_view kCertificateWord = "cn:";

inline std::string certificate_word(std::string_view name) {
  return std::string(kCertificateWord) + base64(name);
}

// Returns nothing for any other kind of token.
inline std::optional<std::string> name_in_certificate_word(std::string_view token) {
  if (!token.starts_with(kCertificateWord)) return std::nullopt;
  return from_base64(token.substr(kCertificateWord.size()));
}

}  // namespace orrery::auth
