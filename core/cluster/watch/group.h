// A WatcherGroup answers one question: who watches this key?
//
// Every write asks it, and a member may have a million watchers, so we cannot try them all. The watchers of single keys
// are in a hash table. Those of ranges are in an interval tree (base/containers/interval_tree.h), which finds the
// ranges that contain a key without looking at most of the others. Watchers of the same key or range share one entry.
//
//   the table   a -> {1, 4}      c -> {5}                      Who watches a?  1, 4 and 2.
//   the tree    [a, c) -> {2}    [b, no end) -> {3}            Who watches c?  5 and 3.
//
//   invariant: the table and the tree together hold size() watchers, and neither has an entry without watchers.
//   differs: etcd's watcherGroup keeps a set of its watchers; Orrery's store records each watcher's group.
//   from: etcd server/storage/mvcc/watcher_group.go (watcherGroup)
#pragma once

#include <cstdint>

#include "base/containers/hash_map.h"
#include "base/containers/interval_tree.h"
#include "base/field_reflection.h"
#include "watch/support/watcher_key_set.h"
#include "watch/watcher.h"

namespace orrery::watch {

// Counts the work of lookups, so that the debugger can show what the table and the tree save.
struct MatchCost {
  std::uint64_t looked_at = 0;      // watchers found in the table, and nodes visited in the tree
  std::uint64_t naive_scanned = 0;  // watchers that we would have tried without them

  MatchCost& operator+=(const MatchCost& other);

  ORRERY_FIELDS(looked_at, naive_scanned);
  friend bool operator==(const MatchCost&, const MatchCost&) = default;
};

class WatcherGroup {
 public:
  // Calls found(who) for each watcher of the key.
  template <class Found>
  MatchCost watchers_for(const Blob& key, const Found& found) const {
    MatchCost cost{.naive_scanned = size_};
    if (const WatcherKeySet* watchers = singles_.find(key)) {
      watchers->visit(found);
      cost.looked_at += watchers->size();
    }
    cost.looked_at += ranges_.stab(
        key, [&](const Interval&, const WatcherKeySet& watchers) { watchers.visit(found); });
    return cost;
  }

  // The group stores only `who`. It reads the key or range from `watcher`.
  void add(WatcherKey who, const Watcher& watcher);
  // Returns false if the watcher was not in the group.
  bool remove(WatcherKey who, const Watcher& watcher);
  bool has(WatcherKey who, const Watcher& watcher) const;

  std::uint64_t size() const { return size_; }
  bool empty() const { return size_ == 0; }
  const HashMap<Blob, WatcherKeySet>& singles() const { return singles_; }
  const IntervalTree<WatcherKeySet>& ranges() const { return ranges_; }

  ORRERY_FIELDS(singles_, ranges_, size_);
  Digest digest() const;  // in support/group_digest.cc
  friend bool operator==(const WatcherGroup&, const WatcherGroup&) = default;

 private:
  const WatcherKeySet* entry_for(const Watcher& watcher) const;

  HashMap<Blob, WatcherKeySet> singles_;
  IntervalTree<WatcherKeySet> ranges_;
  std::uint64_t size_ = 0;
};

}  // namespace orrery::watch
