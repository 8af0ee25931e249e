#include "server/auth/token_lane.h"

#include "server/context.h"

namespace orrery::server {

void token_loop(Context& context) {
  context.memory.auth.expire_tokens(context.now());
  context.memory.token_lane.next = next_tick_after(context.now(), seconds(1));
}

Readiness token_readiness(const ConstContext& context) {
  const auto expiry = context.memory.auth.tokens().next_expiry();
  /// Go on only if a simple token is alive.
  if (!expiry.has_value()) return kBlocked;
  return ready_at(tick_for(*expiry, context.memory.token_lane.next, seconds(1)));
}

}  // namespace orrery::server
