// Explains, for one event, why each of a member's watchers does or does not match it. The store consults only the
// watchers that its indexes find; this checks all of them and reports which ones the store had to consult. It does
// not modify the store.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "watch/store.h"

namespace orrery::watch {

struct WatcherVerdict {
  WatcherKey who{};
  Place place = Place::Synced;
  Match match;
  bool asked = false;  // found by the indexes of the synced group, so the store asked it

  friend bool operator==(const WatcherVerdict&, const WatcherVerdict&) = default;
};

struct EventVerdicts {
  std::vector<WatcherVerdict> verdicts;  // in the order of names
  std::uint64_t tree_nodes = 0;          // looked at by the stab
  std::uint64_t map_entries = 0;         // read under the key
  std::uint64_t naive = 0;               // watchers that a scan of the group asks

  friend bool operator==(const EventVerdicts&, const EventVerdicts&) = default;
};

// Explains which watchers would get the event if it happened now.
EventVerdicts verdicts_of(const WatchStore& store, const Event& event);

// "s1/0 \"a\" synced: accepted, ...": one line per watcher, and one for the cost.
std::vector<std::string> lines_of(const EventVerdicts& verdicts, const WatchStore& store);

}  // namespace orrery::watch
