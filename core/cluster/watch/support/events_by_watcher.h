// EventsByWatcher collects which events each watcher gets, and returns one send for each watcher. Consecutive watchers
// that get the same events share one list, so 10,000 watchers of one key cost a single list.
#pragma once

#include <compare>
#include <cstdint>
#include <span>
#include <vector>

#include "watch/store.h"

namespace orrery::watch {

class EventsByWatcher {
 public:
  // `events` are in revision order, and must outlive this object.
  explicit EventsByWatcher(std::span<const Event> events) : events_(events) {}

  // requires: `event` is one of the constructor's
  void add(WatcherKey watcher_key, const Event& event) {
    pairs_.push_back({watcher_key, static_cast<std::uint32_t>(&event - events_.data())});
  }

  // Returns the sends, sorted by watcher. Each has at most `limit` revisions. The cut never falls inside a revision,
  // because a client must see a transaction's events together.
  std::vector<PendingSend> sends(std::uint64_t limit);

 private:
  struct Pair {
    WatcherKey watcher_key{};
    std::uint32_t event = 0;  // its position in events_

    friend auto operator<=>(const Pair&, const Pair&) = default;
  };

  PendingSend cut_to_revisions(std::span<const Pair> pairs, std::uint64_t limit);
  const Events& list_of(std::span<const Pair> pairs);

  std::span<const Event> events_;
  std::vector<Pair> pairs_;
  std::span<const Pair> last_;  // the pairs from which list_ was made
  Events list_{};
};

}  // namespace orrery::watch
