// Tests bcrypt passwords, the expiry of simple tokens, and JWTs.
#include <limits>
#include <string>

#include <gtest/gtest.h>

#include "auth/bcrypt.h"
#include "auth/jwt.h"
#include "auth/tokens.h"
#include "base/text.h"

namespace orrery::auth {
namespace {

TEST(Bcrypt, AHashHasGosFormatAndMatchesOnlyItsPassword) {
  const auto hash = hash_password("secret", 4, 99);
  ASSERT_TRUE(hash);
  EXPECT_EQ(hash->substr(0, 7), "$2a$04$");
  EXPECT_EQ(hash->size(), 60U);
  EXPECT_TRUE(password_matches(*hash, "secret"));
  EXPECT_FALSE(password_matches(*hash, "Secret"));
  EXPECT_EQ(hash_password("secret", 4, 99), hash) << "the same draw, the same bytes";
  EXPECT_NE(hash_password("secret", 4, 100), hash);
}

TEST(Bcrypt, VerifiesAPasswordAgainstTheOpenwallTestVector) {
  // The test vector of Openwall's crypt_blowfish.
  EXPECT_TRUE(
      password_matches("$2a$05$CCCCCCCCCCCCCCCCCCCCC.E5YPO9kmyuRGyh0XouQYb4YMJKvyOeW", "U*U"));
}

TEST(Bcrypt, InputThatCannotBeHashedIsAnError) {
  EXPECT_EQ(hash_password("x", 3, 1).error().detail,
            "crypto/bcrypt: cost 3 is outside allowed range (4,31)");
  EXPECT_EQ(hash_password(std::string(73, 'x'), 4, 1).error().detail,
            "bcrypt: password length exceeds 72 bytes");
  EXPECT_FALSE(password_matches("", ""));
}

TEST(SimpleToken, IsSixteenLettersAndTheLogIndex) {
  const std::string prefix = simple_token_prefix(5);
  EXPECT_EQ(prefix.size(), 16U);
  EXPECT_EQ(token_index(prefix + ".27"), 27U);
  EXPECT_FALSE(token_index(prefix));
  EXPECT_FALSE(token_index("a.b.3"));
  EXPECT_FALSE(token_index("a."));
}

TEST(SimpleToken, UsingATokenExtendsItsLife) {
  SimpleTokens tokens;
  tokens.assign("t", "u", seconds(300));
  EXPECT_EQ(*tokens.use("t", seconds(400)), "u");
  tokens.expire(seconds(399));
  EXPECT_EQ(tokens.size(), 1U);
  EXPECT_EQ(tokens.next_expiry(), seconds(400));
  tokens.expire(seconds(400));
  EXPECT_EQ(tokens.use("t", seconds(500)), nullptr);
  EXPECT_FALSE(tokens.next_expiry());
}

TEST(Jwt, CarriesUserAndRevisionUntilItExpires) {
  const AuthInfo auth_info{.username = "alice", .revision = 12};
  const std::string token = make_jwt(auth_info, 100, "key");
  EXPECT_EQ(read_jwt(token, 99, "key"), auth_info);
  EXPECT_FALSE(read_jwt(token, 100, "key"));
  EXPECT_FALSE(read_jwt(token, 99, "another key"));
  EXPECT_FALSE(read_jwt(token + "x", 99, "key"));
  EXPECT_FALSE(read_jwt("no token", 99, "key"));
}

TEST(Jwt, TheHeaderIsEncodedExactlyAsTheGoLibraryEncodesIt) {
  EXPECT_EQ(make_jwt({.username = "u", .revision = 1}, 2, "k").substr(0, 37),
            "eyJhbGciOiJIUzI1NiIsInR5cCI6IkpXVCJ9.");
}

TEST(Jwt, UserNamesWithSpecialCharactersRoundTrip) {
  for (const std::string name : {R"(a"b\c)", "tab\there", "Jürgen", "<&>", "\xE2\x80\xA8"}) {
    const AuthInfo auth_info{.username = name, .revision = 3};
    EXPECT_EQ(read_jwt(make_jwt(auth_info, 100, "key"), 99, "key"), auth_info) << name;
  }
}

TEST(Jwt, ParsesClaimsWithOtherJsonFormattingAndUnknownFields) {
  // {"alg":"ES256"} and {"username": "a\u00fcb", "revision": 7.0, "x": [1, {"exp": 3}], "exp": 17.5e1}, signature "s"
  const auto jwt = parse_jwt(
      "eyJhbGciOiJFUzI1NiJ9."
      "eyJ1c2VybmFtZSI6ICJhXHUwMGZjYiIsICJyZXZpc2lvbiI6IDcuMCwgIngiOiBbMSwgeyJleHAiOiAzfV0sICJleHAi"
      "OiAxNy41ZTF9.cw");

  ASSERT_TRUE(jwt);
  EXPECT_EQ(jwt->algorithm, "ES256");
  EXPECT_EQ(jwt->signature, "s");
  EXPECT_EQ(jwt->claims, (TokenClaims{.username = "a\xC3\xBC"
                                                  "b",
                                      .revision = 7,
                                      .expires = 175}));
}

// Builds a token with this payload, encoded without base64 padding.
std::optional<Jwt> jwt_saying(std::string_view claims) {
  std::string token = text("{}.{}.cw", base64(R"({"alg":"HS256"})"), base64(claims));
  std::erase(token, '=');
  return parse_jwt(token);
}

TEST(Bcrypt, AcceptsAPasswordOf72Bytes) {
  const std::string longest(72, 'x');
  const auto hash = hash_password(longest, 4, 1);
  ASSERT_TRUE(hash);
  EXPECT_TRUE(password_matches(*hash, longest));
}

TEST(Jwt, IsUrlSafe) {
  for (std::uint64_t i = 0; i < 50; ++i) {
    const std::string token = make_jwt({.username = "\?\?\?>>>~~~", .revision = i}, 100, "key");
    EXPECT_EQ(token.find_first_of("+/="), std::string::npos) << token;
  }
}

TEST(Jwt, MalformedOrIncompleteClaimsAreRejected) {
  for (const char* invalid :
       {"", "[]", "{", R"({"username":"u","revision":1}x)", R"({"username":"u"})",
        R"({"revision":1})", R"({"username":1,"revision":1})", R"({"username":"u","revision":-1})",
        R"({"username":"u","revision":"1"})", R"({"username":"\q","revision":1})"}) {
    EXPECT_FALSE(jwt_saying(invalid)) << invalid;
  }
  EXPECT_FALSE(jwt_saying(R"({"username":)" + std::string(99'999, '[')));
}

TEST(Jwt, TimestampsOutOfRangeAreClamped) {
  const auto jwt =
      jwt_saying(R"({"username":"u","revision":1,"exp":1e300,"nbf":-1e300,"iat":12.9})");
  constexpr std::int64_t kMax = std::numeric_limits<std::int64_t>::max();
  ASSERT_TRUE(jwt);
  EXPECT_EQ(jwt->claims.expires, kMax);
  EXPECT_EQ(jwt->claims.not_before, -kMax);
  EXPECT_EQ(jwt->claims.issued_at, 12);
}

}  // namespace
}  // namespace orrery::auth
