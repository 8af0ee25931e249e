// The token lane is the goroutine that forgets expired simple tokens (auth/tokens.h), once a second.
//
// Unlike a lease, a token can expire on each member by that member's own clock. No entry depends on a token, so the
// worst that can come of a disagreement is that a client has to log in again.
//
//   from: etcd server/auth/simple_token.go (simpleTokenTTLKeeper)
#pragma once

#include "base/field_reflection.h"
#include "server/simulator/lane.h"

namespace orrery::server {

struct TokenLane {
  Nanos next;  // the earliest time of the next round

  ORRERY_FIELDS(next);
  friend bool operator==(const TokenLane&, const TokenLane&) = default;
};

// Runs one round.
void token_loop(Context& context);
// Tells the simulator when the next round is due. It skips those that would find nothing.
Readiness token_readiness(const ConstContext& context);

}  // namespace orrery::server
