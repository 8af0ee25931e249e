// A watcher's life, in order: it is created, notified of writes, caught up when it is behind, and retried when its
// channel is full. After that come progress notifications, canceling, and the rare cases.
// The helpers at the very end do the bookkeeping: move() changes a watcher's place, and its group to match.
#include "watch/store.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/safety_rules.h"
#include "base/switches/bugs.h"
#include "watch/support/events_by_watcher.h"

namespace orrery::watch {

// ---- Starting to watch

void WatchStore::open_stream(StreamId stream) {
  check(!streams_.contains(stream), "a stream is opened once");
  streams_.put(stream, WatchStream{.events = EventChannel(limits_.event_slots)});
}

Result<WatchId> WatchStore::watch(StreamId stream, const rpc::WatchCreateRequest& request,
                                  std::int64_t current_revision) {
  Watcher watcher{.key = request.key,
                  .range_end = request.range_end,
                  .key_digest = request.key.digest(),
                  .start_revision = request.start_revision,
                  .no_put = std::ranges::count(request.filters, rpc::WatchFilter::NoPut) > 0,
                  .no_delete = std::ranges::count(request.filters, rpc::WatchFilter::NoDelete) > 0};

  // A stream that is closed takes no new watchers. It gets the same error as an empty range, but has nobody to read it.
  WatchStream* its_stream = streams_.edit(stream);
  /// True if the watched key range is not empty.
  const bool has_keys = watcher.covers(watcher.key);
  if (!has_keys || its_stream == nullptr || its_stream->closed) {
    return fail(Errc::InvalidArgument, "mvcc: watcher range is empty");
  }

  WatcherKey who{stream, request.watch_id};
  if (who.id == kAutoWatchId) {
    who.id = its_stream->next_id++;
    while (watchers_.contains(who)) who.id = its_stream->next_id++;
  } else {
    /// Go on only if the watch ID is not in use on this stream.
    if (watchers_.contains({stream, who.id})) {
      return fail(Errc::InvalidArgument, "mvcc: duplicate watch ID provided on the WatchStream");
    }
  }

  // A synced watcher gets only new events, so one that starts in the past has to begin unsynced.
  const std::int64_t start_revision = request.start_revision;
  /// True if the watch has no start revision, or one in the future.
  const bool synced = by_rule(SafetyRule::WatchReplaysHistory,
                              start_revision == 0 || start_revision > current_revision);
  watcher.place = synced ? Place::Synced : Place::Unsynced;
  watcher.min_revision = synced ? std::max(start_revision, current_revision + 1) : start_revision;
  join_group(who, watcher);
  watchers_.put(who, std::move(watcher));
  return who.id;
}

std::optional<WatchBatch> WatchStore::receive(StreamId stream) {
  if (!has_event(stream)) return std::nullopt;
  return channel_of(stream).pop();
}

bool WatchStore::has_event(StreamId stream) const {
  const WatchStream* its_stream = streams_.find(stream);
  return its_stream != nullptr && !its_stream->events.empty();
}

// ---- Notifying the synced watchers
//
// Every write ends like this, in apply_loop (server/writes/apply_lane.cc):
//
//   lock the watch mutex
//   find the synced watchers of the changed keys                             begin_notify
//   for each of them:
//     put its events in its channel, or else make it a victim                notify_one
//   make the write's revision the store's current one
//   unlock the watch mutex
//
// The revision is published before the mutex is released. Otherwise a watcher could become synced at the old revision
// after this write had looked for it.
//   from: etcd server/storage/mvcc/watchable_store.go (notify)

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
  if (watcher == nullptr || watcher->place != Place::Synced) return {next.who, SendKind::Gone};

  const SendKind kind = deliver(next.who, *watcher, next.events, plan.revision);
  const bool is_full = kind == SendKind::ChannelFull;
  /// Bug #15271: the bookmark does not move past `plan.revision`, so these events can come again.
  if (has_bug(Bug::WatchMinrevStaleWhenSynced) && !is_full) return {next.who, kind};
  // Sent or kept, these events are dealt with. Should the watcher become unsynced later, it will resume after them.
  watcher->min_revision = plan.revision + 1;
  // A write must not wait for a slow client, and dropping the events would leave a gap. So we keep them for a retry.
  if (is_full && follows(SafetyRule::KeepVictimEvents)) {
    make_victim(next.who, *watcher, {next.events}, plan.has_victims);
  }
  return {next.who, kind};
}

// Returns a send for each watcher of the group that needs some of the events, in order (etcd's newWatcherBatch).
// A send has a limited number of revisions, but never part of one, because a client must see a transaction whole.
// EventsByWatcher only sorts the pairs by watcher, cuts each list at that limit, and notes the cut in more_revision.
std::vector<PendingSend> WatchStore::unseen_events(const WatcherGroup& group,
                                                   const std::vector<Event>& events) {
  EventsByWatcher unseen(events);
  for (const Event& event : events) {
    match_cost_ += group.watchers_for(event.kv.key, [&](WatcherKey who) {
      if (needs(who, event.kv.mod_revision)) unseen.add(who, event);
    });
  }
  return unseen.sends(limits_.revisions_per_batch);
}

// An event on a watcher's key can still be too early for it.
bool WatchStore::needs(WatcherKey who, std::int64_t revision) const {
  const Watcher* watcher = find(who);
  if (watcher == nullptr) return false;
  /// True if the watcher has not seen the revision yet. That is decided for each watcher, which `who.stream` and
  /// `who.id` identify.
  const bool is_unseen = watcher->min_revision <= revision;
  // For a synced watcher, an event is too early only if the watch starts in the future.
  if (watcher->place == Place::Synced) return is_unseen;
  // For an unsynced one it often is, because a round's scan begins where its oldest watcher needs it to.
  return is_unseen || !follows(SafetyRule::SkipSeenEvents);
}

// Tries once to put the events in the watcher's channel. All three loops send through here.
SendKind WatchStore::deliver(WatcherKey who, const Watcher& watcher, const Events& events,
                             std::int64_t revision) {
  WatchBatch batch{.watch_id = who.id, .events = events, .revision = revision};
  if (watcher.no_put || watcher.no_delete) {
    std::erase_if(batch.events.edit(), [&](const Event& one) { return watcher.filters_out(one); });
    /// Go on only if the watcher's filters leave an event to send.
    if (batch.events->empty()) return SendKind::AllFiltered;
  }
  EventChannel& channel = channel_of(who.stream);
  /// Go on only if the stream's event channel has a free slot.
  if (channel.used() >= channel.slots()) return SendKind::ChannelFull;
  channel.push(std::move(batch));
  return SendKind::Delivered;
}

// ---- Catching up the unsynced watchers
//
// sync_watchers_loop (server/watches/sync_lane.cc) runs a round every 100 ms:
//
//   lock the watch mutex
//   choose up to 512 unsynced watchers                                       choose_unsynced
//   set aside those whose history is compacted
//   scan the history from the others' lowest min_revision up to now
//   share its events out among them                                          give_events
//   send the error to each that was set aside                                send_one
//   for each of the others:                                                  send_one
//     put its events in its channel, or else make it a victim
//     if it is owed nothing now, make it synced
//   unlock the watch mutex
//
// The history is sorted by revision and not by key, so a scan reads every change, wanted or not. That is why
// watchers share one.
//   from: etcd server/storage/mvcc/watchable_store.go (syncWatchers)

SyncRound WatchStore::choose_unsynced(std::int64_t current_revision,
                                      std::int64_t compact_revision) {
  SyncRound round{.current_revision = current_revision, .compact_revision = compact_revision};
  const std::vector<WatcherKey> picked = pick_unsynced();
  round.group = group_of(picked);
  for (const WatcherKey who : picked) {
    const Watcher& watcher = *find(who);
    check(watcher.min_revision <= current_revision || watcher.restore,
          "only a snapshot makes a watcher of the future unsynced");
    // The scan would silently skip the events that are compacted, so the client must be told (etcd's chooseAll).
    /// Go on only if the next revision that the watcher needs is not compacted.
    if (!by_rule(SafetyRule::CancelCompactedWatch, watcher.min_revision >= compact_revision)) {
      round.notices.push_back(who);
      continue;
    }
    round.chosen.push_back(who);
    round.min_revision = std::min(round.min_revision, watcher.min_revision);
  }
  /// Bug #20693: if `round.min_revision` is negative, the whole round loses its events.
  if (has_bug(Bug::WatchAcceptsRevMinusOne) && round.min_revision < 0) bug_scan_nothing(round);
  return round;
}

// `events` is what the scan has found. A watcher that needs none of them still gets a send, which will make it synced.
void WatchStore::give_events(SyncRound& round, const std::vector<Event>& events) {
  const std::vector<PendingSend> found = unseen_events(round.group, events);
  for (const WatcherKey who : round.chosen) {
    const auto send = std::ranges::lower_bound(found, who, {}, &PendingSend::who);
    const bool has_events = send != found.end() && send->who == who;
    round.sends.push_back(has_events ? *send : PendingSend{.who = who});
  }
  round.chosen.clear();
}

Sent WatchStore::send_one(SyncRound& round) {
  if (!round.notices.empty()) return send_notice(round);
  check(round.chosen.empty() && !round.sends.empty(), "the round has its events and a send left");
  const PendingSend next = round.sends.front();
  round.sends.drop_front(1);
  Watcher* watcher = watchers_.edit(next.who);
  if (watcher == nullptr || watcher->place != Place::Unsynced) return {next.who, SendKind::Gone};
  watcher->restore = false;

  // The scan has covered everything up to the round's revision, so as a rule the bookmark moves past that.
  raise_min_revision(*watcher, round.current_revision);
  /// Go on only if the history holds events for the watcher.
  if (next.events->empty()) {
    move(next.who, *watcher, Place::Synced);
    return {next.who, SendKind::NothingToSend};
  }
  // But if the events did not all fit in one batch, the next round must go on from the first that was left out.
  /// True if the batch reached its limit, so more events remain to be read.
  const bool more = next.more_revision != 0;
  if (more) watcher->min_revision = next.more_revision;

  // The watcher becomes synced only if it is owed nothing. After a full channel or a partial batch, it still is.
  const SendKind kind = deliver(next.who, *watcher, next.events, round.current_revision);
  if (kind == SendKind::ChannelFull) {
    make_victim(next.who, *watcher, {next.events, next.more_revision}, round.has_victims);
  } else if (!more) {
    move(next.who, *watcher, Place::Synced);
  }
  return {next.who, kind};
}

// A watcher that starts in the future keeps its bookmark, or it would get events that it did not ask for. Only a
// snapshot can bring such a watcher into a round.
void WatchStore::raise_min_revision(Watcher& watcher, std::int64_t current_revision) const {
  const std::int64_t next = current_revision + 1;
  /// Bug #20221: `watcher.min_revision` becomes `next` even if that lowers it.
  if (has_bug(Bug::WatchRestoreLowersMinrev)) return bug_forget_start(watcher, next);
  /// True if the first revision that the watcher needs is later than the store's next revision.
  const bool future = watcher.min_revision > next;
  if (!future) watcher.min_revision = next;
}

// ---- Retrying the victims
//
// sync_victims_loop (server/watches/victim_lane.cc) runs a round every 10 ms:
//
//   under the mutex, take all batches of victims out of the store            take_victims
//   for each batch:
//     for each of its victims, try the kept events again                     retry_one
//     under the mutex, make those that got them synced or unsynced           settle
//   under the mutex, return the others to the store                          put_back
//
// The retries need no mutex, because no other loop can find a watcher that has been taken. So writes go on meanwhile.
//   from: etcd server/storage/mvcc/watchable_store.go (moveVictims)

// The first victim of a write or a round opens a batch, and the others join it. `has_victims` is that write's or
// round's record of whether it has opened one.
void WatchStore::make_victim(WatcherKey who, Watcher& watcher, VictimEntry entry,
                             bool& has_victims) {
  move(who, watcher, Place::Victim);
  if (!has_victims || victims_.empty()) victims_.push_back(VictimBatch());
  has_victims = true;
  victims_.edit(victims_.size() - 1).put(who, std::move(entry));
}

// A batch can be empty, if all its watchers were canceled.
bool WatchStore::has_victims() const {
  return std::ranges::any_of(victims_, [](const VictimBatch& batch) { return !batch.empty(); });
}

// Does nothing while the current batch has a victim left to try.
static void begin_next_batch(VictimRound& round) {
  while (round.to_try.empty() && !round.later.empty()) {
    round.to_try = round.later.front();
    round.later.drop_front(1);
  }
}

VictimRound WatchStore::take_victims() {
  VictimRound round{.later = std::exchange(victims_, {})};
  for (const VictimBatch& batch : round.later) {
    for (const auto& [who, entry] : batch) watchers_.edit(who)->place = Place::Moving;
  }
  begin_next_batch(round);
  return round;
}

Sent WatchStore::retry_one(VictimRound& round) {
  check(round.has_retry(), "a victim is left to be retried");
  const auto [who, entry] = *round.to_try.begin();
  round.to_try.erase(who);
  // The bookmark moved when these events were kept, so they bring the watcher up to the revision before it.
  const Watcher& watcher = *find(who);
  const SendKind kind = deliver(who, watcher, entry.events, watcher.min_revision - 1);
  if (kind == SendKind::ChannelFull) {
    round.failed.put(who, entry);
  } else {
    round.delivered.put(who, entry);
    ++round.moved;
  }
  if (round.delivered.empty()) begin_next_batch(round);  // otherwise this batch is settled first
  return {who, kind};
}

void WatchStore::settle(VictimRound& round, std::int64_t current_revision) {
  check(round.has_settle(), "a batch of victims is retried before it is settled");
  for (const auto& [who, entry] : round.delivered) {
    Watcher& watcher = *watchers_.edit(who);
    // After a partial batch it resumes at the cut. As in etcd, this repeats what send_one has set.
    if (entry.more_revision != 0) watcher.min_revision = entry.more_revision;
    // Writes have been skipping this watcher, and it would lose their events by going straight back to synced. We
    // cannot tell whether any of them touched its keys, so a round has to look.
    /// True if the watcher missed writes while a victim.
    const bool behind = watcher.min_revision <= current_revision;
    const bool catches_up = behind && follows(SafetyRule::VictimCatchesUp);
    move(who, watcher, catches_up ? Place::Unsynced : Place::Synced);
  }
  round.delivered.clear();
  begin_next_batch(round);
}

void WatchStore::put_back(VictimRound& round) {
  check(round.has_put_back(), "the round has only failures left");
  for (const auto& [who, entry] : round.failed) watchers_.edit(who)->place = Place::Victim;
  victims_.push_back(std::exchange(round.failed, {}));
}

// ---- Progress notifications
//
// A client that reconnects resumes after the last revision that it has heard of. On a quiet key that one may be long
// compacted, so we can also tell it "you have every event up to this revision". That had better be true. If the channel
// is full, the notification is dropped, which loses no event.

bool WatchStore::is_in_sync(const Watcher& watcher, std::int64_t current_revision) const {
  // Any other watcher may still be owed events, and its client would resume after them (etcd #15220).
  /// Go on only if the watcher is synced.
  if (!by_rule(SafetyRule::ProgressOnlyWhenSynced, watcher.place == Place::Synced)) return false;
  /// Bug #20221: the watcher hears of progress before `watcher.start_revision`.
  if (has_bug(Bug::ProgressForFutureWatch)) return true;
  // A client that resumed from before its start would get events that it did not ask for.
  /// True if the store has reached the watcher's start revision.
  return current_revision >= watcher.start_revision;
}

bool WatchStore::progress(WatcherKey who, std::int64_t current_revision) {
  const Watcher* watcher = find(who);
  if (watcher == nullptr || !is_in_sync(*watcher, current_revision)) return false;
  channel_of(who.stream).push({.watch_id = who.id, .revision = current_revision});
  return true;
}

// One notification speaks for all watchers of the stream, so it must be true of each.
bool WatchStore::progress_all(StreamId stream, std::int64_t current_revision) {
  const auto watchers = watchers_.on_stream(stream);
  for (const auto& [who, watcher] : watchers) {
    if (!is_in_sync(watcher, current_revision)) return false;
  }
  /// Go on only if the stream has at least one watcher.
  if (watchers.empty()) return false;
  channel_of(stream).push({.watch_id = kInvalidWatchId, .revision = current_revision});
  return true;
}

// ---- Canceling

Canceled WatchStore::cancel(WatcherKey who) {
  const Watcher* watcher = find(who);
  /// Go on only if the stream has a watch with this id. `who.id` comes from the client, which may cancel a watch twice.
  if (watcher == nullptr) return Canceled::Unknown;
  // The victim loop counts on finding the watchers that it has taken.
  /// Go on only if the victim loop is not resending this watcher's events right now.
  if (watcher->place == Place::Moving) return Canceled::Busy;
  leave_group(who, *watcher);
  if (watcher->place == Place::Victim) {
    for (std::size_t i = 0; i < victims_.size(); ++i) {
      if (victims_[i].contains(who)) victims_.edit(i).erase(who);
    }
  }
  watchers_.erase(who);
  return Canceled::Done;
}

bool WatchStore::close_stream(StreamId stream) {
  if (!streams_.contains(stream)) return true;
  streams_.edit(stream)->closed = true;
  const WatcherMap before = watchers_;  // a cheap copy, since we cannot change the map that we walk
  for (const auto& [who, watcher] : before.on_stream(stream)) cancel(who);
  if (!watchers_.on_stream(stream).empty()) return false;
  streams_.erase(stream);
  return true;
}

// ---- Rare cases: a snapshot, compacted history, and a crowd of unsynced watchers

// A snapshot brings writes that this member never applied, and so never told anyone of. They are in its history, so the
// synced watchers become unsynced and read them there. Victims can stay: settle will find that they are behind.
void WatchStore::restore() {
  synced_ = WatcherGroup();
  const WatcherMap before = watchers_;
  for (const auto& [who, was] : before) {
    if (was.place != Place::Synced) continue;
    Watcher& watcher = *watchers_.edit(who);
    watcher.place = Place::Unsynced;
    watcher.restore = true;
    join_group(who, watcher);
  }
}

// Tells the next watcher of round.notices that the events it needs are compacted.
Sent WatchStore::send_notice(SyncRound& round) {
  const WatcherKey who = round.notices.front();
  round.notices.drop_front(1);
  Watcher* watcher = watchers_.edit(who);
  if (watcher == nullptr || watcher->place != Place::Unsynced) return {who, SendKind::Gone};
  EventChannel& channel = channel_of(who.stream);
  /// True if the stream's event channel has a free slot for the compaction response.
  if (channel.used() < channel.slots()) {
    channel.push({.watch_id = who.id, .compact_revision = round.compact_revision});
    move(who, *watcher, Place::Compacted);
    return {who, SendKind::NoticeSent};
  }
  /// Bug #17529: the events from `watcher->min_revision` on are skipped, and the client gets no error.
  if (has_bug(Bug::WatchSyncMarksUncancelledCompacted)) bug_mark_synced(who, round);
  // The error does not fit. The watcher stays unsynced, so the next round will try again.
  return {who, SendKind::NoticeDeferred};
}

// Returns the watchers for the next round. When there are too many for one, it goes on where the last round stopped, so
// that those with a full channel cannot starve the others.
std::vector<WatcherKey> WatchStore::pick_unsynced() {
  const std::uint64_t count = std::min<std::uint64_t>(turns_.size(), limits_.watchers_per_sync);
  auto turn = count == turns_.size() ? turns_.begin() : turns_.upper_bound(sync_cursor_);
  std::vector<WatcherKey> picked;
  for (; picked.size() < count; ++turn) {
    if (turn == turns_.end()) turn = turns_.begin();
    picked.push_back(turn->first);
  }
  if (!picked.empty()) sync_cursor_ = picked.back();
  return picked;
}

WatcherGroup WatchStore::group_of(const std::vector<WatcherKey>& picked) const {
  if (picked.size() == unsynced_.size()) return unsynced_;  // as usual, the round has room for all
  WatcherGroup group;
  for (const WatcherKey who : picked) group.add(who, *find(who));
  return group;
}

// ---- Keeping the groups in step with the places

// The caller sees to the victim batches.
void WatchStore::move(WatcherKey who, Watcher& watcher, Place to) {
  leave_group(who, watcher);
  watcher.place = to;
  watcher.restore = false;
  join_group(who, watcher);
}

void WatchStore::join_group(WatcherKey who, const Watcher& watcher) {
  if (watcher.place == Place::Synced) {
    synced_.add(who, watcher);
  } else if (watcher.place == Place::Unsynced) {
    unsynced_.add(who, watcher);
    turns_.put(who, Present{});
  }
}

void WatchStore::leave_group(WatcherKey who, const Watcher& watcher) {
  if (watcher.place == Place::Synced) {
    synced_.remove(who, watcher);
  } else if (watcher.place == Place::Unsynced) {
    unsynced_.remove(who, watcher);
    turns_.erase(who);
  }
}

}  // namespace orrery::watch
