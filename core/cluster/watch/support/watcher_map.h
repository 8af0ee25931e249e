// WatcherMap stores all of a member's watchers, ordered by WatcherKey. The server assigns IDs consecutively, so
// watchers are kept in blocks of 64 with one map entry per block. That keeps the map small enough for the CPU cache,
// and a lookup costs one further memory access.
//   invariant: no block is empty.
#pragma once

#include <cstddef>
#include <iterator>
#include <limits>
#include <utility>

#include "base/containers/copy_on_write_array.h"
#include "base/containers/ordered_map.h"
#include "base/field_reflection.h"
#include "watch/watcher.h"

namespace orrery::watch {

class WatcherMap {
  using Block = CopyOnWriteArray<Watcher>;
  using Blocks = OrderedMap<WatcherKey, Block>;  // keyed by the lowest key that each block can hold

 public:
  using value_type = std::pair<WatcherKey, const Watcher&>;

  class const_iterator {
   public:
    using iterator_category = std::input_iterator_tag;
    using value_type = WatcherMap::value_type;
    using difference_type = std::ptrdiff_t;
    using pointer = void;
    using reference = value_type;

    value_type operator*() const { return {key_at(block_->first, at_), *block_->second.find(at_)}; }

    const_iterator& operator++() {
      ++at_;
      settle();
      return *this;
    }

    void operator++(int) { ++*this; }

    friend bool operator==(const const_iterator& a, const const_iterator& b) {
      return a.block_ == b.block_ && a.at_ == b.at_;
    }

   private:
    friend class WatcherMap;

    const_iterator(Blocks::const_iterator block, Blocks::const_iterator end, std::size_t at)
        : block_(block), end_(end), at_(at) {
      settle();
    }

    // Advances to the next occupied slot, in this block or a later one.
    void settle() {
      for (; block_ != end_; ++block_, at_ = 0) {
        at_ = block_->second.next(at_);
        if (at_ < Block::kCount) return;
      }
      at_ = 0;
    }

    Blocks::const_iterator block_;
    Blocks::const_iterator end_;
    std::size_t at_;
  };

  std::size_t size() const { return size_; }

  bool empty() const { return size_ == 0; }

  const Watcher* find(WatcherKey watcher_key) const {
    const Block* block = blocks_.find(block_of(watcher_key));
    return block == nullptr ? nullptr : block->find(place_of(watcher_key));
  }

  bool contains(WatcherKey watcher_key) const { return find(watcher_key) != nullptr; }

  // For editing in place; null when absent. Valid until the next change, copy or digest.
  Watcher* edit(WatcherKey watcher_key) {
    Block* block = blocks_.edit(block_of(watcher_key));
    return block == nullptr ? nullptr : block->edit(place_of(watcher_key));
  }

  // Inserts or replaces. Returns true if the key is new.
  bool put(WatcherKey watcher_key, Watcher watcher) {
    const bool fresh =
        blocks_.at_or_new(block_of(watcher_key)).put(place_of(watcher_key), std::move(watcher));
    size_ += fresh ? 1U : 0U;
    return fresh;
  }

  bool erase(WatcherKey watcher_key) {
    Block* block = blocks_.edit(block_of(watcher_key));
    if (block == nullptr || !block->erase(place_of(watcher_key))) return false;
    if (block->empty()) blocks_.erase(block_of(watcher_key));
    --size_;
    return true;
  }

  // Iterators give (key, watcher) pairs in ascending order, and are invalidated by any change.
  const_iterator begin() const { return {blocks_.begin(), blocks_.end(), 0}; }

  const_iterator end() const { return {blocks_.end(), blocks_.end(), 0}; }

  // A stretch of the map, for a loop.
  struct Stretch {
    const_iterator first;
    const_iterator last;

    const_iterator begin() const { return first; }
    const_iterator end() const { return last; }
    bool empty() const { return first == last; }
  };

  // The map is sorted by stream first, so a stream's watchers lie side by side.
  Stretch on_stream(StreamId stream) const {
    using Ids = std::numeric_limits<WatchId>;
    return {{blocks_.lower_bound(WatcherKey{stream, Ids::min()}), blocks_.end(), 0},
            {blocks_.upper_bound(WatcherKey{stream, Ids::max()}), blocks_.end(), 0}};
  }

  // Calls visit(key, before, after) for every watcher that differs, ascending; `before` is null where b adds the
  // watcher, `after` where b lacks it. Blocks that a and b share are passed over unread.
  template <class Visit>
  friend void difference(const WatcherMap& a, const WatcherMap& b, Visit&& visit) {
    difference(a.blocks_, b.blocks_, [&](WatcherKey block, const Block* old, const Block* now) {
      for (std::size_t at = 0; at < Block::kCount; ++at) {
        const Watcher* before = old == nullptr ? nullptr : old->find(at);
        const Watcher* after = now == nullptr ? nullptr : now->find(at);
        const bool same =
            before == after || (before != nullptr && after != nullptr && *before == *after);
        if (!same) visit(key_at(block, at), before, after);
      }
    });
  }

  ORRERY_FIELDS(size_, blocks_);

  friend bool operator==(const WatcherMap&, const WatcherMap&) = default;

 private:
  static constexpr WatchId kPlaces = Block::kCount;

  static std::size_t place_of(WatcherKey watcher_key) {
    return static_cast<std::size_t>(watcher_key.id & (kPlaces - 1));
  }

  static WatcherKey block_of(WatcherKey watcher_key) {
    return {watcher_key.stream, watcher_key.id & -kPlaces};
  }

  static WatcherKey key_at(WatcherKey block, std::size_t place) {
    return {block.stream, block.id + static_cast<WatchId>(place)};
  }

  Blocks blocks_;
  std::size_t size_ = 0;
};

}  // namespace orrery::watch
