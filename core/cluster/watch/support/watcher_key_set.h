// WatcherKeySet is the set of watchers of one key or range. It usually has one element, so the smallest key is stored
// inline and only further ones allocate memory.
//   invariant: the set is never empty.
//   invariant: the other keys are greater than the inline one, so equality and digest depend only on the keys.
#pragma once

#include <cstdint>
#include <utility>

#include "base/assert.h"
#include "base/containers/ordered_map.h"
#include "base/field_reflection.h"
#include "watch/watcher.h"

namespace orrery::watch {

// A member of a set: OrderedMap<K, Present> is a set of K.
struct Present {
  friend bool operator==(const Present&, const Present&) = default;
};

using WatcherSet = OrderedMap<WatcherKey, Present>;

class WatcherKeySet {
 public:
  WatcherKeySet() = default;

  explicit WatcherKeySet(WatcherKey watcher_key) : first_(watcher_key) {}

  std::uint64_t size() const { return 1 + others_.size(); }

  bool has(WatcherKey watcher_key) const {
    return watcher_key == first_ || others_.contains(watcher_key);
  }

  // Returns false if the watcher was already in the set.
  bool add(WatcherKey watcher_key) {
    if (watcher_key == first_) return false;
    if (watcher_key < first_) std::swap(watcher_key, first_);
    return others_.put(watcher_key, Present{});
  }

  // Returns false if the watcher was not in the set.
  // requires: it is not the only one
  bool remove(WatcherKey watcher_key) {
    if (watcher_key != first_) return others_.erase(watcher_key);
    check(!others_.empty(), "the last watcher leaves with its set");
    first_ = others_.first()->first;
    return others_.erase(first_);
  }

  // Calls visit(WatcherKey) for each watcher, in ascending order.
  template <class Visit>
  void visit(Visit&& visit) const {
    visit(first_);
    for (const auto& [watcher_key, present] : others_) visit(watcher_key);
  }

  ORRERY_FIELDS(first_, others_);

  friend bool operator==(const WatcherKeySet&, const WatcherKeySet&) = default;

 private:
  WatcherKey first_{};
  WatcherSet others_{};
};

}  // namespace orrery::watch
