// JwtTranslation translates between JWTs signed with the operator's key and the world's internal JWTs. The world signs
// with a deterministic key derived from the cluster ID, which is not secret. Outgoing tokens are therefore re-signed
// with the operator's key, and incoming ones are verified with it and replaced by an equivalent internal token. The
// real key and signatures never enter a world or a saved run, so replay needs no key, and internal tokens are useless
// outside.
//   invariant: a token with a bad signature, or an expired one, is replaced by a string that no world accepts.
//   units: JWT times are the host's Unix seconds; the internal token expires at the corresponding simulated time.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "serve/tls/token_key.h"
#include "sim/client/external_clients.h"
#include "sim/world.h"

namespace orrery::net {

class JwtTranslation {
 public:
  // Without a key, clients use the simulator's own tokens.
  explicit JwtTranslation(std::shared_ptr<const TokenKey> key = nullptr) : key_(std::move(key)) {}

  // Replaces a caller's token with the internal one. Certificate names and empty tokens are left unchanged.
  void to_world(std::string& token, const sim::World& world);
  // Replaces the token in an Authenticate response, or turns the response into an error. Returns nothing if no change
  // is needed.
  std::optional<client::ExternalClientResponse> to_client(
      const client::ExternalClientResponse& response) const;

 private:
  std::optional<auth::TokenClaims> claims_of(const std::string& token);

  std::shared_ptr<const TokenKey> key_;
  // A bounded cache of the tokens whose signature was verified.
  std::map<std::string, auth::TokenClaims> verified_;
};

}  // namespace orrery::net
