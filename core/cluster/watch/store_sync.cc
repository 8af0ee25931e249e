// Catches up unsynced watchers from the history. The sync-watchers lane (server/lanes/watch/sync_lane.cc) runs a round
// under the watch mutex: choose_unsynced, one scan of the history, give_events, and then send_one for each watcher.
// send_one is in catch_up.cc, because students replace it in a lab.
//   from: etcd server/storage/mvcc/watchable_store.go (syncWatchers)
#include <algorithm>

#include "base/assert.h"
#include "base/safety_rules.h"
#include "base/switches/bugs.h"
#include "watch/store.h"

namespace orrery::watch {

SyncRound WatchStore::choose_unsynced(std::int64_t current_revision,
                                      std::int64_t compact_revision) {
  SyncRound round{.current_revision = current_revision, .compact_revision = compact_revision};
  const Sequence<WatcherKey> picked = pick_unsynced();
  const bool all = picked.size() == unsynced_.size();
  if (all) round.group = unsynced_;
  for (const WatcherKey watcher_key : picked) {
    Watcher* watcher = watchers_.edit(watcher_key);
    if (!all) round.group.add(watcher_key, *watcher);
    check(watcher->min_revision <= current_revision || watcher->restore,
          "only a snapshot makes a watcher of the future unsynced");
    // The scan would silently skip the compacted events. The client must be told, so that it can list the keys again
    // (etcd's chooseAll).
    /// Go on only if the next revision that the watcher needs is not compacted.
    if (!by_rule(SafetyRule::CancelCompactedWatch, watcher->min_revision >= compact_revision)) {
      round.notices.push_back(watcher_key);
      continue;
    }
    round.min_revision = std::min(round.min_revision, watcher->min_revision);
    round.chosen.push_back(watcher_key);
  }
  /// Bug #20693: a negative revision is encoded as bytes that sort after every record, so the scan finds nothing for
  /// any watcher of the round. Shows `round.min_revision`.
  if (has_bug(Bug::WatchAcceptsRevMinusOne) && round.min_revision < 0)
    round.min_revision = SyncRound::kNothing;
  return round;
}

void WatchStore::give_events(SyncRound& round, const std::vector<Event>& events) {
  const std::vector<PendingSend> found = unseen_events(round.group, events);
  for (const WatcherKey watcher_key : round.chosen) {
    const auto send = std::ranges::lower_bound(found, watcher_key, {}, &PendingSend::who);
    const bool is_found = send != found.end() && send->who == watcher_key;
    round.sends.push_back(is_found ? *send : PendingSend{.who = watcher_key});
  }
  round.chosen.clear();
}

// Advances min_revision past the current revision, but never lowers it: a watcher that starts in the future would get
// events from before its start (etcd #20221).
void WatchStore::raise_min_revision(Watcher& watcher, std::int64_t current_revision) const {
  const std::int64_t next = current_revision + 1;
  /// Bug: TODO. Shows `watcher.min_revision`, `next`.
  if (has_bug(Bug::WatchRestoreLowersMinrev)) {
    watcher.min_revision = next;
    return;
  }
  /// True if the first revision that the watcher needs is later than the store's next revision. Shows
  /// `current_revision`.
  const bool future = watcher.min_revision > next;
  if (!future) watcher.min_revision = next;
}

// -- Rare cases: history that has been compacted, and more watchers than one round takes

Sent WatchStore::send_notice(SyncRound& round) {
  const WatcherKey watcher_key = round.notices.front();
  round.notices.drop_front(1);
  Watcher* watcher = watchers_.edit(watcher_key);
  if (watcher == nullptr || watcher->place != Place::Unsynced) return {watcher_key, SendKind::Gone};
  EventChannel& channel = streams_.edit(watcher_key.stream)->events;
  const bool sent = channel.push(
      WatchBatch{.watch_id = watcher_key.id, .compact_revision = round.compact_revision});
  /// True if the stream's event channel has a free slot for the compaction response. Shows `channel.slots()`,
  /// `watcher_key.id`.
  if (sent) {
    move(watcher_key, *watcher, Place::Compacted);
    return {watcher_key, SendKind::NoticeSent};
  }
  /// Bug #17529: the watcher is marked synced, so it skips the compacted events without its client ever knowing. Shows
  /// `watcher->min_revision`.
  if (has_bug(Bug::WatchSyncMarksUncancelledCompacted)) {
    raise_min_revision(*watcher, round.current_revision);
    move(watcher_key, *watcher, Place::Synced);
  }
  // The error did not fit, so the watcher stays unsynced and the next round tries again.
  return {watcher_key, SendKind::NoticeDeferred};
}

// Chooses round-robin, so that watchers with a full channel cannot starve the others.
Sequence<WatcherKey> WatchStore::pick_unsynced() {
  Sequence<WatcherKey> out;
  const std::uint64_t count = std::min<std::uint64_t>(turns_.size(), limits_.watchers_per_sync);
  auto it = count == turns_.size() ? turns_.begin() : turns_.upper_bound(sync_cursor_);
  while (out.size() < count) {
    if (it == turns_.end()) it = turns_.begin();
    out.push_back(it->first);
    ++it;
  }
  if (!out.empty()) sync_cursor_ = out.back();
  return out;
}

}  // namespace orrery::watch
