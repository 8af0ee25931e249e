#include "server/lanes/maintenance/token_lane.h"

#include "server/context.h"

namespace orrery::server {

Readiness token_readiness(const ConstContext& look) {
  const auto expiry = look.run.auth.tokens().next_expiry();
  if (!look.guards(expiry.has_value(), "a simple token is alive")) return kBlocked;
  return ready_at(tick_for(*expiry, look.run.token_lane.next, seconds(1)));
}

void run_tokens(Context& context) {
  context.trace_call();
  context.run.auth.expire_tokens(context.step.now());
  context.run.token_lane.next = next_tick_after(context.step.now(), seconds(1));
}

}  // namespace orrery::server
