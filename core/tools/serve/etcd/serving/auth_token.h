// Parses --auth-token for `serve` and `etcd`, which selects the token type and the JWT key files.
//   differs: an empty --auth-token disables tokens in etcd; Orrery rejects it at startup.
//   from: etcd server/auth/store.go (NewTokenProvider, decomposeOpts), options.go
#pragma once

#include <memory>
#include <string>

#include "base/result.h"
#include "serve/server/live_server.h"

namespace orrery::etcd {

inline constexpr const char* kAuthTokenHelp =
    "the type of token that clients receive when they authenticate: simple (default) or jwt. For "
    "JSON Web Tokens, write jwt,priv-key=FILE,pub-key=FILE,sign-method=METHOD[,ttl=5m]. METHOD is "
    "RS, PS, ES or HS followed by 256, 384 or 512, as in RS256";

// Returns the key for "jwt,...", and null for "simple".
// Errors: InvalidArgument, with the flag, the file and etcd's message.
Result<std::shared_ptr<const net::TokenKey>> parse_auth_token(const std::string& flag);
// Applies the flag to the options of the API server and its world. Errors are as above.
Result<void> set_auth_token(const std::string& flag, net::LiveServerOptions& options);

}  // namespace orrery::etcd
