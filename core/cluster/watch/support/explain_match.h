// Explains, for one event, why each of a member's watchers does or does not match it. The store consults only the
// watchers that its indexes find; this checks all of them and reports which ones the store had to consult. It does
// not modify the store.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "watch/store.h"

namespace orrery::watch {

enum class Admission : std::uint8_t {
  Accepted,
  OtherKey,          // the key lies outside the watcher's range
  BelowMinRevision,  // the event is older than the watcher's min_revision
  Filtered,
};

// Whether an event matches a watcher, with the reason: "minRev 12 > 10".
struct Match {
  Admission verdict = Admission::Accepted;
  std::string reason;

  bool accepted() const { return verdict == Admission::Accepted; }

  friend bool operator==(const Match&, const Match&) = default;
};

Match explain_match(const Watcher& watcher, const Event& event);

struct WatcherVerdict {
  WatcherKey watcher_key{};
  Place place = Place::Synced;
  Match match;
  bool is_candidate = false;  // the synced group's index found it for the key

  friend bool operator==(const WatcherVerdict&, const WatcherVerdict&) = default;
};

struct EventVerdicts {
  std::vector<WatcherVerdict> verdicts;  // sorted by WatcherKey
  std::uint64_t tree_nodes = 0;          // nodes of the interval tree that were visited
  std::uint64_t map_entries = 0;         // single-key watchers that were found in the map
  std::uint64_t naive = 0;               // watchers that a linear scan would check

  friend bool operator==(const EventVerdicts&, const EventVerdicts&) = default;
};

// Explains which watchers would get the event if it happened now.
EventVerdicts verdicts_of(const WatchStore& store, const Event& event);

// "s1/0 \"a\" synced: accepted, ...": one line per watcher, and one for the cost.
std::vector<std::string> lines_of(const EventVerdicts& verdicts, const WatchStore& store);

}  // namespace orrery::watch
