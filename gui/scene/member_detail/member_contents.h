// MemberContents summarizes one member's pending requests, log and store, in memory and on disk. "On disk" means what
// would survive a crash now, so an unsynced write counts as memory. tests/gui/scene/storage_view_test.cc verifies
// this against the simulator.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/blob.h"
#include "gui/scene/actions/raft_log_durability.h"
#include "sim/world.h"

namespace orrery::scene {

// A call that the member has yet to answer.
struct HeldCall {
  std::uint32_t client = 0;
  std::string asks;         // "put hello world3"
  std::string waits;        // "waits for entry 9"
  std::uint64_t entry = 0;  // the awaited entry; 0 if none, or if the member lacks it
};

// A revision of the store.
struct HeldChange {
  std::int64_t revision = 0;
  Blob key = {};  // of its first row
  Blob value = {};
  bool is_deletion = false;
  std::string description = {};  // "hello = world2", and whether there is more
  std::uint64_t entry = 0;       // the entry that created it; 0 = unknown
};

struct MemberContents {
  std::vector<HeldCall> calls = {};      // the oldest first
  LogEnd log = {};                       // in memory
  LogEnd log_file = {};                  // what a restart would read
  std::vector<HeldChange> unsaved = {};  // in memory only, the newest, ascending
  std::size_t unsaved_count = 0;         // all of them
  std::vector<HeldChange> saved = {};    // the newest in the store's file, ascending
};

// Returns the latest `max_count` items of each kind.
// requires: the member is up
MemberContents read_holdings(const sim::World& world, std::uint32_t no, std::size_t max_count);

// The latest revisions in the backend file, ascending, up to `newest`.
std::vector<HeldChange> saved_changes(const server::VolatileState& memory, std::int64_t newest,
                                      std::size_t max_count);

}  // namespace orrery::scene
