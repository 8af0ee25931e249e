// The sync-watchers lane lets unsynced watchers catch up from the store's history. watch/store.cc gives the whole loop
// as pseudocode, and has the functions that it calls. These are its phases, each of which is atomic:
//
//   Choose -> Scan -> Send (once for each watcher) -> Choose
//
//   Choose  take the watch mutex, and choose at most 512 unsynced watchers
//   Scan    read the history once for all of them
//   Send    serve one watcher; after the last, release the mutex
//
// Writes wait for the mutex, so a round that scans much history delays them (etcd #22264).
//
//   differs: after a round that has caught up some unsynced watchers but not all, etcd waits only as long as that round
//            took. Orrery always waits 100 ms.
//   from: etcd server/storage/mvcc/watchable_store.go (syncWatchersLoop)
#pragma once

#include <cstdint>
#include <string_view>

#include "base/field_reflection.h"
#include "server/simulator/lane.h"
#include "watch/store.h"

namespace orrery::server {

struct SyncLane {
  enum class [[nodiscard]] Phase : std::uint8_t { Choose, Scan, Send };
  Phase phase = Phase::Choose;
  Nanos next;
  watch::SyncRound round;

  ORRERY_FIELDS(phase, next, round);
  friend bool operator==(const SyncLane&, const SyncLane&) = default;
};
std::string_view to_text(SyncLane::Phase phase);

Readiness sync_readiness(const ConstContext& context);
// Runs one phase, and returns the next.
SyncLane::Phase sync_watchers_loop(Context& context, SyncLane& lane);

}  // namespace orrery::server
