// A recorded line has "bcrypt:HASH" in a password's place. The label tells such a hash from a typed password.
#pragma once

#include <string>
#include <string_view>

#include "auth/bcrypt.h"

namespace orrery::sim {

inline constexpr std::string_view kHashLabel = "bcrypt:";

// The hash in "bcrypt:HASH". Any other password is returned as it is.
inline std::string without_hash_label(const std::string& password) {
  const bool is_labeled = password.starts_with(kHashLabel) &&
                          auth::is_hash(std::string_view(password).substr(kHashLabel.size()));
  return is_labeled ? password.substr(kHashLabel.size()) : password;
}

}  // namespace orrery::sim
