#include "auth/bcrypt.h"

#include <crypt.h>

#include <gtest/gtest.h>

#include "base/digest.h"

namespace orrery::auth {
namespace {

std::string by_the_system(const std::string& password, const std::string& setting) {
  crypt_data data{};
  const char* hash = crypt_r(password.c_str(), setting.c_str(), &data);
  return hash == nullptr ? std::string() : std::string(hash);
}

std::string some_password(std::uint64_t seed) {
  std::string out;
  for (std::uint64_t i = 0; i < seed % 73; ++i) {
    // Half of them of high bytes alone, which systems once mistook for others.
    const std::uint64_t byte = combine(seed, i) & 0xffU;
    const std::uint64_t nonzero = byte == 0 ? 1 : byte;
    out += static_cast<char>(seed % 2 == 0 ? byte | 0x80U : nonzero);
  }
  return out;
}

TEST(Bcrypt, HashesMatchTheSystemsBcrypt) {
  for (std::uint64_t seed = 0; seed < 300; ++seed) {
    const std::string password = some_password(seed);

    const auto hash = hash_password(password, 4, seed);

    ASSERT_TRUE(hash);
    EXPECT_EQ(*hash, by_the_system(password, *hash)) << seed;
  }
}

TEST(Bcrypt, PasswordsWithHighBytesHashAsTheSystemDoes) {
  for (const std::string password : {"\xff\xa3"
                                     "34",
                                     "\xff\xff\xa3",
                                     "\xff\xa3"
                                     "345",
                                     "\xa3",
                                     "1\xa3"
                                     "345"}) {
    const auto hash = hash_password(password, 4, 1);

    ASSERT_TRUE(hash);
    EXPECT_EQ(*hash, by_the_system(password, *hash));
  }
}

TEST(Bcrypt, AnotherProgramsHashMatchesOnlyItsPassword) {
  for (const std::string kind : {"$2a$05$", "$2b$05$", "$2y$05$"}) {
    const std::string hash = by_the_system(
        "gr\xc3\xbc\xc3\x9f"
        "e",
        kind + "abcdefghijklmnopqrstuu");

    ASSERT_EQ(hash.size(), 60);
    EXPECT_TRUE(password_matches(hash,
                                 "gr\xc3\xbc\xc3\x9f"
                                 "e"));
    EXPECT_FALSE(password_matches(hash, "gruesse"));
  }
}

TEST(Bcrypt, AMalformedHashMatchesNoPassword) {
  std::string hash = *hash_password("a", 4, 1);
  for (const auto& [at, letter] :
       {std::pair{2U, 'z'}, {3U, '.'}, {4U, 'x'}, {4U, '9'}, {10U, '!'}}) {
    std::string other = hash;
    other[at] = letter;

    EXPECT_FALSE(password_matches(other, "a")) << other;
  }
  EXPECT_FALSE(password_matches("", ""));
}

}  // namespace
}  // namespace orrery::auth
