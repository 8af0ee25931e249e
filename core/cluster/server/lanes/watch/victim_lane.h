// The sync-victims lane retries sending events to watchers whose channel was full.
//   from: etcd server/storage/mvcc/watchable_store.go (syncVictimsLoop)
#pragma once

#include <cstdint>
#include <string_view>

#include "base/field_reflection.h"
#include "server/lane.h"
#include "watch/event_delivery_progress.h"

namespace orrery::server {

// The phases, in their order.
//   Take     the whole list of victims
//   Retry    one watcher
//   Settle   those that were sent go back to a group
//   PutBack  the others become victims again
struct VictimLane {
  enum class Phase : std::uint8_t { Take, Retry, Settle, PutBack };
  Phase phase = Phase::Take;
  Nanos next;
  watch::VictimRound round;

  ORRERY_FIELDS(phase, next, round);
  friend bool operator==(const VictimLane&, const VictimLane&) = default;
};
std::string_view to_text(VictimLane::Phase phase);

Readiness victim_readiness(const ConstContext& look);
void run_victims(Context& context);

}  // namespace orrery::server
