// Makes a call wait, for at most a second, until the entries that were committed on its arrival are applied.
//   from: etcd server/etcdserver/v3_server.go (waitAppliedIndex)
#include "server/calls/handler_parts.h"
#include "server/context.h"

namespace orrery::server {

bool must_catch_up(const Context& context, const HandlerLane& handler, Index committed) {
  return handler.awaited == Index(0) && context.memory.applied < committed;
}

void begin_catch_up(Context& context, std::uint64_t no, HandlerLane& handler, Index committed) {
  handler.awaited = committed;
  handler.retry_at = context.now() + seconds(1).value();  // etcd: applyTimeout
  context.memory.waiting_for_apply.push_back(no);
}

Readiness catch_up_readiness(const ConstContext& context, const HandlerLane& handler) {
  /// True if the committed entries are applied.
  const bool has_caught_up = context.memory.applied >= handler.awaited;
  return has_caught_up ? kReady : ready_at(handler.retry_at);
}

HandlerPhase end_catch_up(Context& context, std::uint64_t no, HandlerLane& handler) {
  std::erase(context.memory.waiting_for_apply, no);
  if (context.memory.applied < handler.awaited) return refuse(handler, Errc::TimeoutWaitApplied);
  return HandlerPhase::Admit;
}

}  // namespace orrery::server
