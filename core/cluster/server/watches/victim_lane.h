// The sync-victims lane retries sending events to watchers whose channel was full. watch/store.cc gives the whole loop
// as pseudocode, and has the functions that it calls. These are its phases, each of which is atomic:
//
//   Take -> Retry (once for each watcher) -> Settle -> [PutBack] -> Take
//
//   Take     take the whole list of victims
//   Retry    try to send one watcher's events
//   Settle   move the watchers that got theirs to the synced or the unsynced group; repeats with Retry for each batch
//   PutBack  make the others victims again
//
//   from: etcd server/storage/mvcc/watchable_store.go (syncVictimsLoop)
#pragma once

#include <cstdint>
#include <string_view>

#include "base/field_reflection.h"
#include "server/simulator/lane.h"
#include "watch/store.h"

namespace orrery::server {

struct VictimLane {
  enum class [[nodiscard]] Phase : std::uint8_t { Take, Retry, Settle, PutBack };
  Phase phase = Phase::Take;
  Nanos next;
  watch::VictimRound round;

  ORRERY_FIELDS(phase, next, round);
  friend bool operator==(const VictimLane&, const VictimLane&) = default;
};
std::string_view to_text(VictimLane::Phase phase);

Readiness victim_readiness(const ConstContext& context);
// Runs one phase, and returns the next.
VictimLane::Phase sync_victims_loop(Context& context, VictimLane& lane);

}  // namespace orrery::server
