// Maintains the watched key ranges and the set of watchers for each.
#include "watch/range_index.h"

namespace orrery::watch {

namespace {

Interval range_of(const Watcher& watcher) {
  return {watcher.key, watcher.is_open_ended() ? Blob() : watcher.range_end};
}

}  // namespace

bool RangeIndex::add(const Watcher& watcher, WatcherKey watcher_key) {
  const auto [names, fresh] = tree_.try_put(range_of(watcher), NameSet(watcher_key));
  return fresh || names.add(watcher_key);
}

bool RangeIndex::remove(const Watcher& watcher, WatcherKey watcher_key) {
  const Interval range = range_of(watcher);
  NameSet* names = tree_.edit(range);
  if (names == nullptr || !names->has(watcher_key)) return false;
  return names->size() == 1 ? tree_.erase(range) : names->remove(watcher_key);
}

bool RangeIndex::has(const Watcher& watcher, WatcherKey watcher_key) const {
  const NameSet* names = tree_.find(range_of(watcher));
  return names != nullptr && names->has(watcher_key);
}

}  // namespace orrery::watch
