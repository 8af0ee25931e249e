// Retries the victims: the watchers whose channel was full. The sync-victims lane (server/lanes/watch/victim_lane.cc)
// calls these in order: take_victims, retry_one for each, settle for those that got their events, and put_back for the
// rest.
//   from: etcd server/storage/mvcc/watchable_store.go (moveVictims)
#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/safety_rules.h"
#include "watch/store.h"

namespace orrery::watch {

namespace {

void begin_next_batch(VictimRound& round) {
  while (round.to_try.empty() && !round.later.empty()) {
    round.to_try = round.later.front();
    round.later.drop_front(1);
  }
}

}  // namespace

// A batch can be empty, if all its watchers were canceled.
bool WatchStore::has_victims() const {
  return std::ranges::any_of(victims_, [](const VictimBatch& batch) { return !batch.empty(); });
}

VictimRound WatchStore::take_victims() {
  VictimRound round{.later = std::exchange(victims_, {})};
  for (const VictimBatch& batch : round.later) {
    for (const auto& [watcher_key, entry] : batch)
      watchers_.edit(watcher_key)->place = Place::Moving;
  }
  begin_next_batch(round);
  return round;
}

Sent WatchStore::retry_one(VictimRound& round) {
  check(round.has_retry(), "a victim is left to be retried");
  const auto [watcher_key, entry] = *round.to_try.begin();
  round.to_try.erase(watcher_key);
  const Watcher& watcher = *watchers_.find(watcher_key);
  // The watcher has seen everything below min_revision once this batch is out.
  const SendKind kind = deliver(watcher_key, watcher, entry.events, watcher.min_revision - 1);
  if (kind == SendKind::ChannelFull) {
    round.failed.put(watcher_key, entry);
  } else {
    round.delivered.put(watcher_key, entry);
    ++round.moved;
  }
  if (round.delivered.empty()) begin_next_batch(round);
  return {watcher_key, kind};
}

void WatchStore::settle(VictimRound& round, std::int64_t current_revision) {
  check(round.has_settle(), "a batch of victims is retried before it is settled");
  for (const auto& [watcher_key, entry] : round.delivered) {
    Watcher* watcher = watchers_.edit(watcher_key);
    if (entry.more_revision != 0) watcher->min_revision = entry.more_revision;
    /// True if the watcher missed writes while a victim.
    const bool behind = watcher->min_revision <= current_revision;
    // A victim is not notified of writes, and would lose them by going straight back to synced (etcd's moveVictims).
    const bool catches_up = behind && follows(SafetyRule::VictimCatchesUp);
    move(watcher_key, *watcher, catches_up ? Place::Unsynced : Place::Synced);
  }
  round.delivered.clear();
  begin_next_batch(round);
}

void WatchStore::put_back(VictimRound& round) {
  check(round.has_put_back(), "the round has only failures left");
  for (const auto& [watcher_key, entry] : round.failed)
    watchers_.edit(watcher_key)->place = Place::Victim;
  victims_.push_back(std::exchange(round.failed, {}));
}

}  // namespace orrery::watch
