// The token lane removes expired simple auth tokens once per second.
//   from: etcd server/auth/simple_token.go (simpleTokenTTLKeeper)
#pragma once

#include "base/field_reflection.h"
#include "server/lane.h"

namespace orrery::server {

struct TokenLane {
  Nanos next;

  ORRERY_FIELDS(next);
  friend bool operator==(const TokenLane&, const TokenLane&) = default;
};

Readiness token_readiness(const ConstContext& context);
void run_tokens(Context& context);

}  // namespace orrery::server
