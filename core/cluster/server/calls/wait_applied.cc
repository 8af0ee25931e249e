// Makes a call wait, for at most a second, until the entries that were committed on its arrival are applied.
//   from: etcd server/etcdserver/v3_server.go (waitAppliedIndex)
#include "server/calls/leader_wait.h"
#include "server/context.h"

namespace orrery::server {

bool must_catch_up(const Context& context, const LeaderWait& wait, Index committed) {
  return wait.awaited == Index(0) && context.memory.applied < committed;
}

void begin_catch_up(Context& context, std::uint64_t no, LeaderWait& wait, Index committed) {
  wait.awaited = committed;
  wait.retry_at = context.now() + seconds(1).value();  // etcd: applyTimeout
  context.memory.waiting_for_apply.push_back(no);
}

bool end_catch_up(Context& context, std::uint64_t no, const LeaderWait& wait) {
  std::erase(context.memory.waiting_for_apply, no);
  return context.memory.applied >= wait.awaited;
}

Readiness catch_up_readiness(const ConstContext& context, const LeaderWait& wait) {
  /// True if the committed entries are applied.
  const bool has_caught_up = context.memory.applied >= wait.awaited;
  return has_caught_up ? kReady : ready_at(wait.retry_at);
}

}  // namespace orrery::server
