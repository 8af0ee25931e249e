// Computes what a member would retain if it crashed and restarted now, and summarizes it in two sentences. The crash
// is simulated on a copy of the world, in the worst case: every unsynced write is lost.
#pragma once

#include <string>
#include <vector>

#include "gui/scene/member_detail/member_contents.h"

namespace orrery::scene {

struct AfterCrash {
  std::string refusal = {};            // why it doesn't start again; empty = it does
  LogEnd log = {};                     // as far as it would know then
  std::uint64_t store_has = 0;         // the entry up to which its store would begin
  std::vector<HeldChange> saved = {};  // the newest of its store, ascending
};

// Of a member that is down: what it would have if it started now. At most so many of each kind.
AfterCrash ask_after_crash(const sim::World& world, std::uint32_t no, std::size_t most);

// What matters most stands first and is strong.
struct Outlook {
  std::string first;
  std::string rest;
};

// What its log would lack, and who has that. requires: it is up
Outlook log_outlook(const sim::World& world, std::uint32_t no, const AfterCrash& after);
// What its store would begin with, and what it would take from its log.
Outlook store_outlook(std::uint32_t no, const AfterCrash& after);

}  // namespace orrery::scene
