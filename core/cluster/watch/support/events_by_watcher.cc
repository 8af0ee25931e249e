#include "watch/support/events_by_watcher.h"

#include <algorithm>
#include <utility>

namespace orrery::watch {

std::vector<PendingSend> EventsByWatcher::sends(std::uint64_t limit) {
  if (!std::ranges::is_sorted(pairs_)) std::ranges::sort(pairs_);
  const std::span<const Pair> all(pairs_);
  std::vector<PendingSend> out;
  for (std::size_t from = 0; from < all.size();) {
    std::size_t to = from + 1;
    while (to < all.size() && all[to].watcher_key == all[from].watcher_key) ++to;
    out.push_back(cut_to_revisions(all.subspan(from, to - from), limit));
    from = to;
  }
  return out;
}

PendingSend EventsByWatcher::cut_to_revisions(std::span<const Pair> pairs, std::uint64_t limit) {
  const WatcherKey watcher_key = pairs.front().watcher_key;
  std::uint64_t revisions = 0;
  std::int64_t last = 0;
  for (std::size_t i = 0; i < pairs.size(); ++i) {
    const std::int64_t revision = events_[pairs[i].event].kv.mod_revision;
    if (i == 0 || revision > last) ++revisions;
    if (revisions > limit) return {watcher_key, list_of(pairs.first(i)), revision};
    last = revision;
  }
  return {watcher_key, list_of(pairs), 0};
}

const Events& EventsByWatcher::list_of(std::span<const Pair> pairs) {
  if (std::ranges::equal(pairs, last_, {}, &Pair::event, &Pair::event)) return list_;
  std::vector<Event> list;
  list.reserve(pairs.size());
  for (const Pair& pair : pairs) list.push_back(events_[pair.event]);
  list_ = Events(std::move(list));
  last_ = pairs;
  return list_;
}

}  // namespace orrery::watch
