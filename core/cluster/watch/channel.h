// Defines a watch stream's event and control channels, the bounded queues that feed its send loop. A full event
// channel never blocks the writer or drops events; the watcher becomes a victim instead. Watchers that receive the
// same events share one copy.
//   from: etcd server/storage/mvcc/watcher.go (WatchResponse), watchable_store.go (chanBufLen),
//         etcd server/etcdserver/api/v3rpc/watch.go (ctrlStreamBufLen)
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

// units: slots. etcd up to 3.4.9 has 1024 event slots.
inline constexpr std::uint64_t kEventSlots = 128;
inline constexpr std::uint64_t kControlSlots = 16;

using Events = CopyOnWrite<std::vector<Event>>;

// One delivery from the store to a watcher. The send loop turns it into a WatchResponse.
struct WatchBatch {
  WatchId watch_id = 0;               // kInvalidWatchId = progress for the whole stream
  Events events{};                    // none = progress, or a compaction notice
  std::int64_t revision = 0;          // for the header; 0 in a compaction notice
  std::int64_t compact_revision = 0;  // if nonzero, the history below it is compacted

  ORRERY_FIELDS(watch_id, events, revision, compact_revision);

  friend bool operator==(const WatchBatch&, const WatchBatch&) = default;
};

template <class T, std::uint64_t kDefaultSlots>
class BufferedChannel {
 public:
  BufferedChannel() = default;

  explicit BufferedChannel(std::uint64_t slots) : slots_(slots) {}

  std::uint64_t slots() const { return slots_; }

  std::uint64_t used() const { return queue_.size(); }

  bool empty() const { return queue_.empty(); }

  bool full() const { return queue_.size() >= slots_; }

  const Sequence<T>& queue() const { return queue_; }

  // Returns false, changing nothing, if the channel is full.
  bool push(T value) {
    if (full()) return false;
    queue_.push_back(std::move(value));
    return true;
  }

  std::optional<T> pop() {
    if (queue_.empty()) return std::nullopt;
    std::optional<T> out(queue_.front());
    queue_.drop_front(1);
    return out;
  }

  ORRERY_FIELDS(slots_, queue_);

  friend bool operator==(const BufferedChannel&, const BufferedChannel&) = default;

 private:
  std::uint64_t slots_ = kDefaultSlots;
  Sequence<T> queue_{};
};

using EventChannel = BufferedChannel<WatchBatch, kEventSlots>;
using ControlChannel = BufferedChannel<rpc::WatchResponse, kControlSlots>;

}  // namespace orrery::watch
