// Notifies the synced watchers at the end of a write.
//   from: etcd server/storage/mvcc/watchable_store.go (notify)
#include <utility>

#include "base/assert.h"
#include "base/safety_rules.h"
#include "base/switches/bugs.h"
#include "watch/events_by_watcher.h"
#include "watch/store.h"

namespace orrery::watch {

NotifyPlan WatchStore::begin_notify(std::int64_t revision, const std::vector<Event>& events) {
  NotifyPlan plan{.revision = revision};
  for (PendingSend& send : unseen_events(synced_, events)) plan.sends.push_back(std::move(send));
  return plan;
}

Sent WatchStore::notify_one(NotifyPlan& plan) {
  check(!plan.done(), "a plan that is done is not advanced");
  const PendingSend next = plan.sends.front();
  plan.sends.drop_front(1);
  Watcher* watcher = watchers_.edit(next.who);
  /// Go on only if the watcher still exists and is synced.
  if (watcher == nullptr || watcher->place != Place::Synced) {
    return {next.who, SendKind::Gone};
  }
  const SendKind kind = deliver(next.who, *watcher, next.events, plan.revision);
  /// Bug #15271: min_revision does not advance after a delivery. Shows `plan.revision`.
  if (has_bug(Bug::WatchMinrevStaleWhenSynced) && kind != SendKind::ChannelFull)
    return {next.who, kind};
  // Advance past the events just sent or kept for a retry. Otherwise a snapshot, which makes the watcher unsynced,
  // would have them sent again.
  watcher->min_revision = plan.revision + 1;
  // A write must not wait for a slow client. Dropping the events would leave a gap that the client cannot detect, so
  // they are kept for a retry (etcd's notify).
  if (kind == SendKind::ChannelFull && follows(SafetyRule::KeepVictimEvents)) {
    make_victim(next.who, *watcher, VictimEntry{.events = next.events}, plan.has_victims);
  }
  return {next.who, kind};
}

// A catch-up round uses this too, with its own group and the events that it has read.
std::vector<PendingSend> WatchStore::unseen_events(const WatcherGroup& group,
                                                   const std::vector<Event>& events) {
  EventsByWatcher unseen(events);
  for (const Event& event : events) {
    match_cost_ += group.watchers_for(event.kv.key, [&](WatcherKey watcher_key) {
      if (needs(watcher_key, event.kv.mod_revision)) unseen.add(watcher_key, event);
    });
  }
  return unseen.sends(limits_.revisions_per_batch);
}

bool WatchStore::needs(WatcherKey watcher_key, std::int64_t revision) const {
  const Watcher* watcher = watchers_.find(watcher_key);
  if (watcher == nullptr) return false;
  // A watcher that starts at a future revision is synced, but must not get earlier events.
  /// True if the watcher has not seen the revision yet. Shows `watcher_key.stream`, `watcher_key.id`.
  const bool is_unseen = watcher->min_revision <= revision;
  // One scan serves all unsynced watchers and starts where the oldest needs it, which is too early for the others
  // (etcd's newWatcherBatch).
  if (!is_unseen && watcher->place != Place::Synced && !follows(SafetyRule::SkipSeenEvents))
    return true;
  return is_unseen;
}

}  // namespace orrery::watch
