// Words the state of one watcher for the Watcher groups view: its status and its accessible name.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "gui/scene/changes/shown_changes.h"
#include "gui/scene/debugger/watcher_events.h"

namespace orrery::scene {

struct SectionLook {
  const char* name;
  const char* gloss;
};

inline constexpr std::array<SectionLook, kWatcherSections> kSectionLooks{{
    {"synced", "up to date: gets each write at once"},
    {"unsynced", "behind: catches up from history"},
    {"victims", "too slow: channel full, retried later"},
    {"canceled", "gets no more events"},
}};

// A line with everything looked up that drawing it needs.
struct ShownWatcher {
  WatcherLine line;
  std::size_t section = 0;
  WatcherOwner owner;
  WatcherEvents events;
  std::string name = {};
  std::string range = {};
};

// What the step did to the watcher, or else what holds it up. Longest first; the first may be empty.
std::vector<std::string> watcher_status(const Scene& scene, const ShownChanges& changes,
                                        const ShownWatcher& one);
// What follows from that status, for a second line. Longest first; none if nothing follows.
std::vector<std::string> watcher_outcome(const Scene& scene, const ShownWatcher& one);
std::string describe_watcher(const Scene& scene, const ShownChanges& changes,
                             const ShownWatcher& one);
// Since when its reader has been paused, and what has piled up. requires: it is paused
std::string describe_paused_reader(const Scene& scene, const ShownWatcher& one);

}  // namespace orrery::scene
