// Implements WatchStore. Only catch_up.cc stands apart, because students replace it in a lab.
#include "watch/store.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/safety_rules.h"
#include "watch/events_by_watcher.h"

namespace orrery::watch {

namespace {

Events without_filtered(const Watcher& watcher, const Events& events) {
  std::vector<Event> kept;
  for (const Event& event : *events) {
    if (!filtered(watcher, event)) kept.push_back(event);
  }
  return Events(std::move(kept));
}

// Returns the first ID from `from` on that no watcher of the stream has.
WatchId next_free_id(const WatcherMap& watchers, StreamId stream, WatchId from) {
  while (watchers.contains(WatcherKey{stream, from})) ++from;
  return from;
}

Watcher new_watcher(const rpc::WatchCreateRequest& request) {
  Watcher out{.key = request.key,
              .range_end = request.range_end,
              .key_digest = request.key.digest(),
              .start_revision = request.start_revision};
  for (const rpc::WatchFilter filter : request.filters) {
    if (filter == rpc::WatchFilter::NoPut) out.no_put = true;
    if (filter == rpc::WatchFilter::NoDelete) out.no_delete = true;
  }
  return out;
}

}  // namespace

std::string_view to_text(SendKind kind) {
  switch (kind) {
    case SendKind::Delivered: return "delivered";
    case SendKind::AllFiltered: return "all filtered";
    case SendKind::NothingToSend: return "nothing to send";
    case SendKind::ChannelFull: return "channel full";
    case SendKind::NoticeSent: return "notice sent";
    case SendKind::NoticeDeferred: return "notice deferred";
    case SendKind::Gone: return "gone";
  }
  return "";
}

void WatchStore::open_stream(StreamId stream) {
  check(!streams_.contains(stream), "a stream is opened once");
  streams_.put(stream, WatchStream{.events = EventChannel(limits_.event_slots)});
}

bool WatchStore::close_stream(StreamId stream, const Guards& guards) {
  WatchStream* half = streams_.edit(stream);
  if (half == nullptr) return true;
  half->closed = true;
  std::vector<WatcherKey> names;
  watchers_.visit_stream(stream, [&](WatcherKey who, const Watcher&) {
    names.push_back(who);
    return true;
  });
  bool all = true;
  for (const WatcherKey who : names) all &= cancel(who, guards) == Canceled::Done;
  if (all) streams_.erase(stream);
  return all;
}

std::optional<WatchBatch> WatchStore::receive(StreamId stream) {
  if (!has_event(stream)) return std::nullopt;
  return streams_.edit(stream)->events.pop();
}

bool WatchStore::has_event(StreamId stream) const {
  const WatchStream* half = streams_.find(stream);
  return half != nullptr && !half->events.empty();
}

Result<WatchId> WatchStore::watch(StreamId stream, const rpc::WatchCreateRequest& request,
                                  std::int64_t current_revision, const Guards& guards) {
  guards.trace_call();
  Watcher watcher = new_watcher(request);
  WatchStream* half = streams_.edit(stream);
  const bool has_keys =
      watcher.is_single() || watcher.is_open_ended() || watcher.key < watcher.range_end;
  if (!guards(has_keys, "the watched key range is not empty") || half == nullptr || half->closed) {
    return fail(Errc::WrongUse, "mvcc: watcher range is empty");
  }
  WatcherKey who{stream, request.watch_id};
  if (who.id == kAutoWatchId) {
    who.id = next_free_id(watchers_, stream, half->next_id);
    half->next_id = who.id + 1;
  } else if (!guards(!watchers_.contains(who), "the watch ID is not in use on this stream",
                     {{"watch id", who.id}})) {
    return fail(Errc::WrongUse, "mvcc: duplicate watch ID provided on the WatchStream");
  }
  // A synced watcher gets only new events, so one that starts in the past would miss the rest (etcd's watch).
  const bool synced = guards.rule(
      SafetyRule::WatchReplaysHistory,
      watcher.start_revision == 0 || watcher.start_revision > current_revision,
      "the watch has no start revision, or one in the future",
      {{"start revision", watcher.start_revision}, {"current revision", current_revision}});
  watcher.place = synced ? Place::Synced : Place::Unsynced;
  watcher.min_revision =
      synced ? std::max(current_revision + 1, watcher.start_revision) : watcher.start_revision;
  join_group(who, watcher);
  watchers_.put(who, std::move(watcher));
  return who.id;
}

Canceled WatchStore::cancel(WatcherKey who, const Guards& guards) {
  guards.trace_call();
  const Watcher* watcher = watchers_.find(who);
  if (!guards(watcher != nullptr, "the stream has a watch with this id", {{"watch id", who.id}})) {
    return Canceled::Unknown;
  }
  if (!guards(watcher->place != Place::Moving,
              "the victim loop is not resending this watcher's events right now")) {
    return Canceled::Busy;
  }
  // Erasing the watcher frees its key, so prefetch that memory while the group is searched.
  __builtin_prefetch(watcher->key.view().data());
  leave_group(who, *watcher);
  for (std::size_t i = 0; watcher->place == Place::Victim && i < victims_.size(); ++i) {
    if (victims_[i].contains(who)) victims_.edit(i).erase(who);
  }
  watchers_.erase(who);
  return Canceled::Done;
}

// A progress notification says "you have every event up to this revision", so it may be sent only when that is true.
bool WatchStore::is_in_sync(const Watcher& watcher, std::int64_t current_revision,
                            const Guards& guards) const {
  // A client resumes after the reported revision, and would lose the events that it is still owed (etcd #15220).
  if (!guards.rule(SafetyRule::ProgressOnlyWhenSynced, watcher.place == Place::Synced,
                   "the watcher is synced")) {
    return false;
  }
  // A client that resumed from a revision before its start would get events that it did not ask for (etcd #20221).
  return guards(
      current_revision >= watcher.start_revision || bugs_.progress_for_future_watch,
      "the store has reached the watcher's start revision",
      {{"start revision", watcher.start_revision}, {"current revision", current_revision}});
}

bool WatchStore::progress(WatcherKey who, std::int64_t current_revision, const Guards& guards) {
  const Watcher* watcher = watchers_.find(who);
  if (watcher == nullptr || !is_in_sync(*watcher, current_revision, guards)) return false;
  streams_.edit(who.stream)
      ->events.push(WatchBatch{.watch_id = who.id, .revision = current_revision});
  return true;
}

bool WatchStore::progress_all(StreamId stream, std::int64_t current_revision,
                              const Guards& guards) {
  bool any = false;
  const bool all = watchers_.visit_stream(stream, [&](WatcherKey, const Watcher& watcher) {
    any = true;
    return is_in_sync(watcher, current_revision, guards);
  });
  if (!all) return false;
  if (!guards(any, "the stream has at least one watcher")) return false;
  streams_.edit(stream)->events.push(
      WatchBatch{.watch_id = kInvalidWatchId, .revision = current_revision});
  return true;
}

void WatchStore::restore() {
  std::vector<WatcherKey> names;
  for (const auto& [who, watcher] : watchers_) {
    if (watcher.place == Place::Synced) names.push_back(who);
  }
  synced_ = WatcherGroup();
  for (const WatcherKey who : names) {
    Watcher* watcher = watchers_.edit(who);
    watcher->place = Place::Unsynced;
    watcher->restore = true;
    join_group(who, *watcher);
  }
}

SendKind WatchStore::deliver(WatcherKey who, const Watcher& watcher, const Events& events,
                             std::int64_t revision, const Guards& guards) {
  WatchBatch batch{.watch_id = who.id, .events = events, .revision = revision};
  if (watcher.no_put || watcher.no_delete) {
    batch.events = without_filtered(watcher, events);
    if (!guards(!batch.events->empty(), "the watcher's filters leave an event to send",
                {{"events", events->size()}})) {
      return SendKind::AllFiltered;
    }
  }
  EventChannel& channel = streams_.edit(who.stream)->events;
  const std::uint64_t used = channel.used();
  if (!guards(channel.push(std::move(batch)), "the stream's event channel has a free slot",
              {{"slots", channel.slots()}, {"used", used}})) {
    return SendKind::ChannelFull;
  }
  return SendKind::Delivered;
}

// Moves a watcher between groups. The caller updates the victim batches.
void WatchStore::move(WatcherKey who, Watcher& watcher, Place to) {
  leave_group(who, watcher);
  watcher.place = to;
  watcher.restore = false;
  join_group(who, watcher);
}

void WatchStore::join_group(WatcherKey who, const Watcher& watcher) {
  if (watcher.place == Place::Synced) synced_.add(who, watcher);
  if (watcher.place != Place::Unsynced) return;
  unsynced_.add(who, watcher);
  turns_.put(who, Present{});
}

void WatchStore::leave_group(WatcherKey who, const Watcher& watcher) {
  if (watcher.place == Place::Synced) synced_.remove(who, watcher);
  if (watcher.place != Place::Unsynced) return;
  unsynced_.remove(who, watcher);
  turns_.erase(who);
}

void WatchStore::make_victim(WatcherKey who, Watcher& watcher, VictimEntry entry,
                             bool& has_victims) {
  move(who, watcher, Place::Victim);
  if (!has_victims) victims_.push_back(VictimBatch());
  has_victims = true;
  victims_.edit(victims_.size() - 1).put(who, std::move(entry));
}

// -- Notifying synced watchers at the end of a write

NotifyPlan WatchStore::begin_notify(std::int64_t revision, const std::vector<Event>& events,
                                    const Guards& guards) {
  NotifyPlan plan{.revision = revision};
  MatchList matches;
  for (std::uint32_t i = 0; i < events.size(); ++i) {
    WatcherMap::Search watchers(watchers_);
    match_cost_ += synced_.watchers_for(events[i].kv.key, [&](WatcherKey who) {
      const std::int64_t wanted = watchers.find(who)->min_revision;
      // A watcher that starts at a future revision is synced, but must not get earlier events.
      if (guards(wanted <= events[i].kv.mod_revision, "the watcher has not seen the revision yet",
                 {{"stream", who.stream},
                  {"watch id", who.id},
                  {"minRev", wanted},
                  {"event revision", events[i].kv.mod_revision}})) {
        matches.push_back({who, i});
      }
    });
  }
  EventSharer sharer(events);
  for_each_watcher(matches, [&](WatcherKey who, std::span<const WatcherMatch> its) {
    plan.sends.push_back(PendingSend{.who = who, .events = sharer.events_of(its)});
  });
  return plan;
}

Sent WatchStore::send_one(NotifyPlan& plan, const Guards& guards) {
  guards.trace_call();
  check(!plan.done(), "a plan that is done is not advanced");
  const PendingSend next = plan.sends.front();
  plan.sends.drop_front(1);
  Watcher* watcher = watchers_.edit(next.who);
  if (!guards(watcher != nullptr && watcher->place == Place::Synced,
              "the watcher still exists and is synced")) {
    return {next.who, SendKind::Gone};
  }
  const SendKind kind = deliver(next.who, *watcher, next.events, plan.revision, guards);
  // Advance past the events just sent or kept for a retry. Otherwise a snapshot, which makes the watcher unsynced,
  // would have them sent again (etcd #15271).
  if (kind == SendKind::ChannelFull || !bugs_.min_revision_stale_when_synced) {
    watcher->min_revision = plan.revision + 1;
  }
  // A write must not wait for a slow client. Dropping the events would leave a gap that the client cannot detect, so
  // they are kept for a retry (etcd's notify).
  if (kind == SendKind::ChannelFull && guards.keeps(SafetyRule::KeepVictimEvents)) {
    make_victim(next.who, *watcher, VictimEntry{.events = next.events}, plan.has_victims);
  }
  return {next.who, kind};
}

// -- Catching up unsynced watchers

namespace {

// A watcher's events, limited to `limit` distinct revisions. The cut never falls inside a revision, because a client
// must see a transaction's events together.
struct Cut {
  std::span<const WatcherMatch> kept;
  std::int64_t more_revision = 0;  // the first revision left out; 0 = all kept
};

Cut cut_to_revisions(std::span<const WatcherMatch> matches, std::span<const Event> events,
                     std::uint64_t limit) {
  std::uint64_t revisions = 0;
  std::int64_t last = 0;
  for (std::size_t i = 0; i < matches.size(); ++i) {
    const std::int64_t revision = events[matches[i].event].kv.mod_revision;
    if (i == 0 || revision > last) ++revisions;
    if (revisions > limit) return {matches.first(i), revision};
    last = revision;
  }
  return {matches, 0};
}

}  // namespace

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

SyncRound WatchStore::choose_unsynced(std::int64_t current_revision, std::int64_t compact_revision,
                                      const Guards& guards) {
  SyncRound round{.current_revision = current_revision, .compact_revision = compact_revision};
  const Sequence<WatcherKey> picked = pick_unsynced();
  const bool all = picked.size() == unsynced_.size();
  if (all) round.group = unsynced_;
  for (const WatcherKey who : picked) {
    Watcher* watcher = watchers_.edit(who);
    if (!all) round.group.add(who, *watcher);
    check(watcher->min_revision <= current_revision || watcher->restore,
          "only a snapshot makes a watcher of the future unsynced");
    // The scan would silently skip the compacted events. The client must be told, so that it can list the keys again
    // (etcd's chooseAll).
    if (!guards.rule(SafetyRule::CancelCompactedWatch, watcher->min_revision >= compact_revision,
                     "the next revision that the watcher needs is not compacted",
                     {{"minRev", watcher->min_revision}, {"compact revision", compact_revision}})) {
      round.notices.push_back(who);
      continue;
    }
    round.min_revision = std::min(round.min_revision, watcher->min_revision);
    round.chosen.push_back(who);
  }
  // With the bug, a negative revision is encoded as bytes that sort after every record, so the scan finds nothing for
  // any watcher of the round (etcd #20693).
  if (round.min_revision < 0 && bugs_.accepts_negative_start) round.min_revision = round.kNothing;
  return round;
}

void WatchStore::give_events(SyncRound& round, const std::vector<Event>& events,
                             const Guards& guards) {
  MatchList matches;
  for (std::uint32_t i = 0; i < events.size(); ++i) {
    const std::int64_t revision = events[i].kv.mod_revision;
    match_cost_ += round.group.watchers_for(events[i].kv.key, [&](WatcherKey who) {
      const Watcher* watcher = watchers_.find(who);
      // One scan serves all watchers and starts where the oldest needs it, which is too early for the others (etcd's
      // newWatcherBatch).
      if (watcher != nullptr &&
          guards.rule(SafetyRule::SkipSeenEvents, watcher->min_revision <= revision,
                      "the watcher has not seen the revision yet",
                      {{"stream", who.stream},
                       {"watch id", who.id},
                       {"minRev", watcher->min_revision},
                       {"event revision", revision}})) {
        matches.push_back({who, i});
      }
    });
  }
  std::vector<PendingSend> found;  // in the order of names
  EventSharer sharer(events);
  for_each_watcher(matches, [&](WatcherKey who, std::span<const WatcherMatch> its) {
    const Cut cut = cut_to_revisions(its, events, limits_.revisions_per_batch);
    found.push_back({who, sharer.events_of(cut.kept), cut.more_revision});
  });
  for (const WatcherKey who : round.chosen) {
    const auto send = std::ranges::lower_bound(found, who, {}, &PendingSend::who);
    const bool is_found = send != found.end() && send->who == who;
    round.sends.push_back(is_found ? *send : PendingSend{.who = who});
  }
  round.chosen.clear();
}

Sent WatchStore::send_notice(SyncRound& round, const Guards& guards) {
  const WatcherKey who = round.notices.front();
  round.notices.drop_front(1);
  Watcher* watcher = watchers_.edit(who);
  if (watcher == nullptr || watcher->place != Place::Unsynced) return {who, SendKind::Gone};
  EventChannel& channel = streams_.edit(who.stream)->events;
  const bool sent =
      channel.push(WatchBatch{.watch_id = who.id, .compact_revision = round.compact_revision});
  if (guards(sent, "the stream's event channel has a free slot for the compaction response",
             {{"slots", channel.slots()}, {"watch id", who.id}})) {
    move(who, *watcher, Place::Compacted);
    return {who, SendKind::NoticeSent};
  }
  // A watcher whose error did not fit must stay unsynced and be tried again. The bug marks it synced, so it skips the
  // compacted events without its client ever knowing (etcd #17529).
  if (bugs_.sync_marks_uncancelled_compacted) {
    raise_min_revision(*watcher, round.current_revision, guards);
    move(who, *watcher, Place::Synced);
  }
  return {who, SendKind::NoticeDeferred};
}

// Advances min_revision past the current revision, but never lowers it: a watcher that starts in the future would get
// events from before its start (etcd #20221).
void WatchStore::raise_min_revision(Watcher& watcher, std::int64_t current_revision,
                                    const Guards& guards) const {
  const std::int64_t next = current_revision + 1;
  const bool future =
      guards(watcher.min_revision > next && !bugs_.restore_lowers_min_revision,
             "the first revision that the watcher needs is later than the store's next revision",
             {{"minRev", watcher.min_revision}, {"current revision", current_revision}});
  if (!future) watcher.min_revision = next;
}

// -- Retrying victims, whose channel was full

namespace {

void begin_next_batch(VictimRound& round) {
  while (round.to_try.empty() && !round.later.empty()) {
    round.to_try = round.later.front();
    round.later.drop_front(1);
  }
}

}  // namespace

// A batch may have been emptied by cancels.
bool WatchStore::has_victims() const {
  return std::ranges::any_of(victims_, [](const VictimBatch& batch) { return !batch.empty(); });
}

VictimRound WatchStore::take_victims() {
  VictimRound round{.later = std::exchange(victims_, {})};
  for (const VictimBatch& batch : round.later) {
    for (const auto& [who, entry] : batch) watchers_.edit(who)->place = Place::Moving;
  }
  begin_next_batch(round);
  return round;
}

Sent WatchStore::retry_one(VictimRound& round, const Guards& guards) {
  guards.trace_call();
  check(round.has_retry(), "a victim is left to be retried");
  const auto [who, entry] = *round.to_try.begin();
  round.to_try.erase(who);
  const Watcher& watcher = *watchers_.find(who);
  // The watcher has seen everything below min_revision once this batch is out.
  const SendKind kind = deliver(who, watcher, entry.events, watcher.min_revision - 1, guards);
  if (kind == SendKind::ChannelFull) {
    round.failed.put(who, entry);
  } else {
    round.delivered.put(who, entry);
    ++round.moved;
  }
  if (round.delivered.empty()) begin_next_batch(round);
  return {who, kind};
}

void WatchStore::settle(VictimRound& round, std::int64_t current_revision, const Guards& guards) {
  check(round.has_settle(), "a batch of victims is retried before it is settled");
  for (const auto& [who, entry] : round.delivered) {
    Watcher* watcher = watchers_.edit(who);
    if (entry.more_revision != 0) watcher->min_revision = entry.more_revision;
    const bool behind = guards(
        watcher->min_revision <= current_revision, "the watcher missed writes while a victim",
        {{"minRev", watcher->min_revision}, {"current revision", current_revision}});
    // A victim is not notified of writes, and would lose them by going straight back to synced (etcd's moveVictims).
    const bool catches_up = behind && guards.keeps(SafetyRule::VictimCatchesUp);
    move(who, *watcher, catches_up ? Place::Unsynced : Place::Synced);
  }
  round.delivered.clear();
  begin_next_batch(round);
}

void WatchStore::put_back(VictimRound& round) {
  check(round.has_put_back(), "the round has only failures left");
  for (const auto& [who, entry] : round.failed) watchers_.edit(who)->place = Place::Victim;
  victims_.push_back(std::exchange(round.failed, {}));
}

}  // namespace orrery::watch
