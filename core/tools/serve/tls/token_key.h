// TokenKey signs and verifies JWTs with the operator's key from --auth-token. RSA and EC keys are PEM files, and an
// HMAC key is the file's raw bytes. A public key alone can verify but not sign.
//   differs: Orrery rejects mismatched JWT public and private keys, or the wrong curve for the signing method, at
//            startup. etcd before 3.6 can accept mismatched keys, and etcd reports a wrong curve only at login.
//   from: etcd server/auth/jwt.go, options.go; RFC 7518 section 3
#pragma once

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "auth/jwt.h"
#include "base/result.h"

struct evp_pkey_st;  // OpenSSL's EVP_PKEY

namespace orrery::net {

struct SigningMethod;

struct TokenKeyOptions {
  std::string method;       // "RS256"
  std::string private_key;  // the file's bytes; empty = none
  std::string public_key;   // the file's bytes; empty = none
  std::chrono::nanoseconds ttl = std::chrono::minutes(5);
};

// Reports whether this is a sign-method: HS, RS, PS or ES, followed by 256, 384 or 512.
bool is_signing_method(std::string_view name);

class TokenKey {
 public:
  // Errors: InvalidArgument, with what is wrong, in etcd's words where it has some.
  static Result<std::shared_ptr<const TokenKey>> make(const TokenKeyOptions& options);

  bool can_sign() const { return can_sign_; }
  std::chrono::nanoseconds ttl() const { return ttl_; }
  // requires: can_sign(). Errors: Unmapped, with OpenSSL's message.
  Result<std::string> sign(const auth::TokenClaims& claims) const;
  // Returns the token's claims, or nothing for a malformed token, another signing method or a bad signature. Does not
  // check expiry.
  std::optional<auth::TokenClaims> verify(std::string_view token) const;

 private:
  TokenKey() = default;

  Result<std::string> signature_of(std::string_view bytes) const;
  std::string authentication_code(std::string_view bytes) const;
  bool is_signature(std::string_view bytes, std::string_view signature) const;
  Result<void> read_pair(const TokenKeyOptions& options);

  const SigningMethod* method_ = nullptr;
  std::string secret_;                // the HMAC key
  std::shared_ptr<evp_pkey_st> key_;  // private, or public if nothing can be signed
  bool can_sign_ = true;
  std::chrono::nanoseconds ttl_{};
};

}  // namespace orrery::net
