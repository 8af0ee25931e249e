// Computes what a member would retain if it crashed and restarted now, and summarizes it in two sentences. The crash
// is simulated on a copy of the world, in the worst case: every unsynced write is lost.
#pragma once

#include <string>
#include <vector>

#include "gui/scene/member_detail/member_contents.h"

namespace orrery::scene {

struct AfterCrash {
  std::string refusal = {};            // why it fails to restart; empty = it restarts
  LogEnd log = {};                     // the log that it would recover
  std::uint64_t store_has = 0;         // the last entry reflected in the recovered store
  std::vector<HeldChange> saved = {};  // the store's latest changes, ascending
};

// Returns at most `max_count` records of each kind. For a member that is down, reports what it would have if it started
// now.
AfterCrash ask_after_crash(const sim::World& world, std::uint32_t no, std::size_t max_count);

// A sentence whose most important part comes first, in bold.
struct Outlook {
  std::string first;
  std::string rest;
};

// Says which entries its log would lose, and which members have them.
// requires: the member is up
Outlook log_outlook(const sim::World& world, std::uint32_t no, const AfterCrash& after);
// Says what its store would contain at startup, and what it would reapply from the log.
Outlook store_outlook(std::uint32_t no, const AfterCrash& after);

}  // namespace orrery::scene
