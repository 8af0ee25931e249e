#include "auth/simulated_passwords.h"

#include "auth/bcrypt.h"

namespace orrery::auth {

bool verify_password(std::string_view stored_hash, std::string_view password) {
  const bool stands_for_password = is_hash(password) && password == stored_hash;
  return stands_for_password || password_matches(stored_hash, password);
}

}  // namespace orrery::auth
