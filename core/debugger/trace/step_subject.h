// Says which call, log entry, watcher or lease a step concerns. Why?, `trace`, `events`, Follow and `bt` all start from
// this. A step that works on a whole batch, such as an fsync, has no subject of its own: its reader keeps the one that
// it came with. A lock has no steps but those of its contenders' calls and watchers.
#pragma once

#include <cstdint>
#include <optional>

#include "sim/world.h"

namespace orrery::trace {

struct StepSubject {
  std::uint32_t member = 0;  // whose goroutine runs; 0 = none
  std::uint32_t client = 0;  // 0 = the step concerns no client's call
  std::uint64_t call = 0;
  // With its term, because a later leader may put another entry at the same index. Index 0 = none.
  raft::EntryId entry = {};
  std::optional<watch::WatcherKey> watcher = {};  // on `member`
  LeaseId lease = {};

  bool has_entry() const { return entry.index != Index(0); }
};

// The world is the one before the step.
StepSubject subject_of(const sim::World& world, const sim::Action& action);

// The watcher that a loop for unsynced or victim watchers serves next, if one is in a round.
std::optional<watch::WatcherKey> watcher_in_turn(const server::VolatileState& memory);

}  // namespace orrery::trace
