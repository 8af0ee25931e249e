// EventHistory is etcd v2's ring buffer of the last 1,000 events. A client that asks for an overwritten index gets
// error 401 and must reread everything, whereas v3 keeps its history in the store until compaction.
//   invariant: indexes strictly increase, and start_index() is that of the oldest remaining event.
//   differs: etcd numbers v2 events separately from v3 revisions. So that both APIs count alike, Orrery uses the v3
//            revision as the event index, or the next free index if that is taken.
//   from: etcd v2store event_history.go, event_queue.go (EventHistory, eventQueue)
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "base/blob.h"
#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "proto/mvccpb.h"

namespace orrery::v2watch {

// units: events
inline constexpr std::uint64_t kCapacity = 1'000;

struct OldEvent {
  bool deleted = false;
  Blob key;    // without v2's leading slash
  Blob value;  // of the key after the event
  std::int64_t index = 0;
  std::int64_t created_index = 0;

  ORRERY_FIELDS(deleted, key, value, index, created_index);
  friend bool operator==(const OldEvent&, const OldEvent&) = default;
};

// Reports whether a watch on `watched_key`, including its descendants if recursive, matches the event's key.
bool concerns(BytesView watched_key, bool recursive, BytesView key);

// Error 401: the events from `asked` up to `start` are gone.
struct Cleared {
  std::int64_t asked = 0;
  std::int64_t start = 0;

  ORRERY_FIELDS(asked, start);
  friend bool operator==(const Cleared&, const Cleared&) = default;
};

struct Scan {
  std::optional<Cleared> cleared;
  std::optional<OldEvent> event;  // the first matching event; absent if there is none yet
};

class EventHistory {
 public:
  EventHistory() = default;

  // Creates a history that records events from this index on.
  explicit EventHistory(std::int64_t first_index)
      : last_index_(first_index - 1), first_index_(first_index) {}

  // Records an event. Its index is its revision, or the next free index if that is taken.
  const OldEvent& add(const mvccpb::Event& event);

  Scan scan(BytesView key, bool recursive, std::int64_t index) const;

  // These describe the history as etcd's ring buffer: front is the slot of the oldest event, and back that of the next
  // one.
  std::uint64_t size() const { return events_.size(); }

  std::uint64_t front() const { return (added_ - events_.size()) % kCapacity; }

  std::uint64_t back() const { return added_ % kCapacity; }

  std::int64_t start_index() const {
    return events_.empty() ? first_index_ : events_.front().index;
  }

  std::int64_t last_index() const { return last_index_; }

  const Sequence<OldEvent>& events() const { return events_; }

  ORRERY_FIELDS(events_, added_, last_index_, first_index_);
  friend bool operator==(const EventHistory&, const EventHistory&) = default;

 private:
  Sequence<OldEvent> events_;    // oldest first, at most kCapacity
  std::uint64_t added_ = 0;      // the number of events ever added
  std::int64_t last_index_ = 0;  // of the newest event
  std::int64_t first_index_ = 1;
};

}  // namespace orrery::v2watch
