// Implements bcrypt, the deliberately slow salted hash in which etcd stores passwords. The caller supplies the salt
// so that runs are deterministic. Each cost step doubles the work, so simulations use the minimum, 4.
//   differs: Orrery hashes a password's NUL as another byte, so etcd rejects it on a data directory from Orrery.
//   from: golang.org/x/crypto/bcrypt, as etcd's auth store calls it
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "base/result.h"

namespace orrery::auth {

// bcrypt uses only this many bytes of a password. etcd 3.4 accepts longer passwords; later releases reject them.
inline constexpr std::size_t kLongestPassword = 72;
// Returns the 60-character hash, such as "$2a$04$...". Fails with bcrypt's own message if the cost is outside 4..31 or
// the password is longer than 72 bytes.
Result<std::string> hash_password(std::string_view password, std::int64_t cost, std::uint64_t salt);
// Reports whether the text has the form of such a hash.
bool is_hash(std::string_view text);
bool password_matches(std::string_view hash, std::string_view password);

}  // namespace orrery::auth
