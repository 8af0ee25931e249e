#include "watch/group.h"

#include "base/assert.h"

namespace orrery::watch {

// A request writes "no end" as "\0", and the tree as an empty end.
static Interval range_of(const Watcher& watcher) {
  return {watcher.key, watcher.is_open_ended() ? Blob() : watcher.range_end};
}

// Returns the watchers of exactly this watcher's key or range, or null if there are none.
const WatcherKeySet* WatcherGroup::entry_for(const Watcher& watcher) const {
  return watcher.is_single() ? singles_.find(watcher.key, watcher.key_hash())
                             : ranges_.find(range_of(watcher));
}

bool WatcherGroup::has(WatcherKey who, const Watcher& watcher) const {
  const WatcherKeySet* entry = entry_for(watcher);
  return entry != nullptr && entry->has(who);
}

// The first watcher of a key or range creates its entry, and the others join it.
void WatcherGroup::add(WatcherKey who, const Watcher& watcher) {
  const auto [entry, is_first] =
      watcher.is_single() ? singles_.try_put(watcher.key, watcher.key_hash(), WatcherKeySet(who))
                          : ranges_.try_put(range_of(watcher), WatcherKeySet(who));
  const bool is_added = is_first || entry.add(who);
  check(is_added, "a watcher is added to a group once");
  ++size_;
}

// The last watcher takes its entry with it. Otherwise the tree would keep every range that was ever watched.
bool WatcherGroup::remove(WatcherKey who, const Watcher& watcher) {
  const WatcherKeySet* entry = entry_for(watcher);
  if (entry == nullptr || !entry->has(who)) return false;
  --size_;
  const bool is_last = entry->size() == 1;
  if (watcher.is_single()) {
    const Digest hash = watcher.key_hash();
    return is_last ? singles_.erase(watcher.key, hash)
                   : singles_.edit(watcher.key, hash)->remove(who);
  }
  const Interval range = range_of(watcher);
  return is_last ? ranges_.erase(range) : ranges_.edit(range)->remove(who);
}

MatchCost& MatchCost::operator+=(const MatchCost& other) {
  looked_at += other.looked_at;
  naive_scanned += other.naive_scanned;
  return *this;
}

}  // namespace orrery::watch
