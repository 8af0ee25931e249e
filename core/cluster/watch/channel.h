// A channel carries batches of events from the WatchStore to a stream, which sends them on at the client's pace.
//   from: etcd server/storage/mvcc/watcher.go (WatchResponse), watchable_store.go (chanBufLen)
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "base/containers/copy_on_write.h"
#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "watch/watcher.h"

namespace orrery::watch {

// A list of events that several watchers can share. Read it like a pointer. edit() makes a private copy to change.
using Events = CopyOnWrite<std::vector<Event>>;

// One message for a watcher's client: some events, or a compaction error, or neither. The last is a progress
// notification, which says "you have every event up to this revision".
struct WatchBatch {
  WatchId watch_id = 0;  // kInvalidWatchId in a progress notification for the whole stream
  Events events{};
  std::int64_t revision = 0;          // how far the history was read; 0 in a compaction error
  std::int64_t compact_revision = 0;  // in a compaction error, the oldest revision that is left

  ORRERY_FIELDS(watch_id, events, revision, compact_revision);
  friend bool operator==(const WatchBatch&, const WatchBatch&) = default;
};

// A queue with a fixed number of slots, like a buffered channel in Go, except that push and pop never wait.
template <class T, std::uint64_t kDefaultSlots>
class BufferedChannel {
 public:
  BufferedChannel() = default;
  explicit BufferedChannel(std::uint64_t slots) : slots_(slots) {}

  // Returns false, and drops the value, if the channel is full.
  bool push(T value) {
    if (full()) return false;
    queue_.push_back(std::move(value));
    return true;
  }

  std::optional<T> pop() {
    if (empty()) return std::nullopt;
    std::optional<T> oldest(queue_.front());
    queue_.drop_front(1);
    return oldest;
  }

  bool empty() const { return queue_.empty(); }
  bool full() const { return queue_.size() >= slots_; }
  std::uint64_t used() const { return queue_.size(); }
  std::uint64_t slots() const { return slots_; }
  const Sequence<T>& queue() const { return queue_; }

  ORRERY_FIELDS(slots_, queue_);
  friend bool operator==(const BufferedChannel&, const BufferedChannel&) = default;

 private:
  std::uint64_t slots_ = kDefaultSlots;
  Sequence<T> queue_{};
};

inline constexpr std::uint64_t kEventSlots = 128;     // etcd up to 3.4.9 has 1024
inline constexpr std::uint64_t kSmallEventSlots = 4;  // for `watch --small-buffers`
using EventChannel = BufferedChannel<WatchBatch, kEventSlots>;

}  // namespace orrery::watch
