// Sorts one member's watchers into etcd's groups for the Watcher groups view, and ranks them by how
// much they deserve one of its rows.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "gui/scene/base/scene.h"
#include "gui/scene/debugger/selection_links.h"
#include "narration/watcher_owners.h"

namespace orrery::scene {

// Canceled is not one of etcd's groups: it lists watchers that are in none of the three any more.
enum class WatcherSection : std::uint8_t { Synced, Unsynced, Victims, Canceled };
inline constexpr std::size_t kWatcherSections = 4;

// Why a watcher is of interest, the most interesting reason first.
enum class WatcherRelevance : std::uint8_t {
  Moved,  // to another group
  Removed,
  Created,
  Paused,
  Resumed,
  Advanced,  // its minRev rose
  Matched,   // the write being applied is about to be sent to it
  Queued,    // its channel got a batch
  Sent,      // its channel gave up a batch
  Received,  // by its client
  // The last step did not touch the rest.
  Marked,  // by a change that the view still shows
  Selected,
  HasMissed,  // a write between its client's read and its own start
  StillPaused,
  Shown,       // before the step
  SharesKeys,  // with the watcher that the sentence names
  None,
};

struct WatcherLine {
  watch::WatcherKey watcher_key;
  const watch::Watcher* watcher = nullptr;  // if it was removed, as it was before
  const watch::Watcher* old = nullptr;
  WatcherRelevance relevance = WatcherRelevance::None;
  bool is_named = false;  // by the sentence
  bool has_missed = false;

  bool touched() const { return relevance < WatcherRelevance::Marked; }
};

using narration::WatcherOwner;
using narration::WatcherOwners;

struct WatcherList {
  // The first lines of each section, of those that pass the filter.
  std::array<std::vector<WatcherLine>, kWatcherSections> sections = {};
  std::array<std::size_t, kWatcherSections> matching = {};  // how many pass it
  std::array<std::size_t, kWatcherSections> totals = {};
};

WatcherSection section_of(watch::Place place);
// Lists at least the first `max_rows` lines of each section. Without a filter or a selection, it reads
// only those and what the step changed. requires: the shown member is running
WatcherList list_watchers(const Scene& scene, const SelectionLinks& links, WatcherOwners& owners,
                          std::size_t max_rows);

// The responses of a stream that have left its channel and wait at the member for HTTP/2 flow control.
struct SendQueueFill {
  std::uint64_t responses = 0;
  std::uint64_t bytes = 0;
  std::uint64_t quota = 0;  // the queue takes responses until it has at least this many bytes
  // The stream's flow-control window, and how much of it the client has not returned.
  std::uint64_t window = 0;
  std::uint64_t unacknowledged = 0;
};
SendQueueFill send_queue_of(const server::VolatileState& memory, watch::StreamId stream);

}  // namespace orrery::scene
