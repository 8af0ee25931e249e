// Finds out how far each event of a watcher has come: to the client, into a buffer, or nowhere yet. It looks into the
// buffers themselves, so an event that a bug has dropped appears in none of them.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "gui/scene/debugger/watcher_list.h"

namespace orrery::scene {

enum class EventProgress : std::uint8_t { Received, UnderWay, Owed };

class WatcherEvents {
 public:
  // requires: the shown member is running
  WatcherEvents(const Scene& scene, const WatcherLine& line, const WatcherOwner& owner);

  // The first revision that the member has yet to send, including what it holds for a victim.
  std::int64_t first_needed() const { return first_needed_; }
  // The latest ones, by revision.
  const std::map<std::int64_t, EventProgress>& recent() const { return recent_; }
  // Nothing if the watcher has no event there, or if a compaction has deleted the record.
  std::optional<EventProgress> at(std::int64_t revision) const;
  // The number of revisions that it is owed; nothing if too much history would have to be read.
  std::optional<std::uint64_t> owed_count() const { return owed_count_; }

 private:
  bool is_owed(std::int64_t revision) const;
  bool was_received(std::int64_t revision) const;
  void add_held_events(watch::WatcherKey who);
  void add_received_events();

  const server::VolatileState& memory_;
  const watch::Watcher& watcher_;
  const client::Watch* watch_;  // null for an external client
  std::int64_t first_needed_;
  std::map<std::int64_t, EventProgress> recent_;
  std::optional<std::uint64_t> owed_count_;
};

}  // namespace orrery::scene
