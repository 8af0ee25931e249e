// Implements WatchStore's streams, watchers and groups.
#include "watch/store.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/safety_rules.h"
#include "base/switches/bugs.h"

namespace orrery::watch {

namespace {

Watcher new_watcher(const rpc::WatchCreateRequest& request);
WatchId next_free_id(const WatcherMap& watchers, StreamId stream, WatchId from);
Events without_filtered(const Watcher& watcher, const Events& events);

}  // namespace

// -- A watcher's life

Result<WatchId> WatchStore::watch(StreamId stream, const rpc::WatchCreateRequest& request,
                                  std::int64_t current_revision) {
  Watcher watcher = new_watcher(request);
  WatchStream* half = streams_.edit(stream);
  const bool has_keys =
      watcher.is_single() || watcher.is_open_ended() || watcher.key < watcher.range_end;
  if (!guards(has_keys, "the watched key range is not empty") || half == nullptr || half->closed) {
    return fail(Errc::InvalidArgument, "mvcc: watcher range is empty");
  }
  WatcherKey watcher_key{stream, request.watch_id};
  if (watcher_key.id == kAutoWatchId) {
    watcher_key.id = next_free_id(watchers_, stream, half->next_id);
    half->next_id = watcher_key.id + 1;
  } else if (!guards(!watchers_.contains(watcher_key), "the watch ID is not in use on this stream",
                     {{"watch id", watcher_key.id}})) {
    return fail(Errc::InvalidArgument, "mvcc: duplicate watch ID provided on the WatchStream");
  }
  // A synced watcher gets only new events, so one that starts in the past would miss the rest (etcd's watch).
  /// True if the watch has no start revision, or one in the future.
  const bool synced =
      by_rule(SafetyRule::WatchReplaysHistory,
              watcher.start_revision == 0 || watcher.start_revision > current_revision);
  watcher.place = synced ? Place::Synced : Place::Unsynced;
  watcher.min_revision =
      synced ? std::max(current_revision + 1, watcher.start_revision) : watcher.start_revision;
  join_group(watcher_key, watcher);
  watchers_.put(watcher_key, std::move(watcher));
  return watcher_key.id;
}

SendKind WatchStore::deliver(WatcherKey watcher_key, const Watcher& watcher, const Events& events,
                             std::int64_t revision) {
  WatchBatch batch{.watch_id = watcher_key.id, .events = events, .revision = revision};
  if (watcher.no_put || watcher.no_delete) {
    batch.events = without_filtered(watcher, events);
    /// Go on only if the watcher's filters leave an event to send. Shows `events->size()`.
    if (batch.events->empty()) {
      return SendKind::AllFiltered;
    }
  }
  EventChannel& channel = streams_.edit(watcher_key.stream)->events;
  const std::uint64_t used = channel.used();
  /// Go on only if the stream's event channel has a free slot. Shows `channel.slots()`, `used`.
  if (!channel.push(std::move(batch))) {
    return SendKind::ChannelFull;
  }
  return SendKind::Delivered;
}

// Moves a watcher between groups. The caller updates the victim batches.
void WatchStore::move(WatcherKey watcher_key, Watcher& watcher, Place to) {
  leave_group(watcher_key, watcher);
  watcher.place = to;
  watcher.restore = false;
  join_group(watcher_key, watcher);
}

void WatchStore::join_group(WatcherKey watcher_key, const Watcher& watcher) {
  if (watcher.place == Place::Synced) synced_.add(watcher_key, watcher);
  if (watcher.place != Place::Unsynced) return;
  unsynced_.add(watcher_key, watcher);
  turns_.put(watcher_key, Present{});
}

void WatchStore::leave_group(WatcherKey watcher_key, const Watcher& watcher) {
  if (watcher.place == Place::Synced) synced_.remove(watcher_key, watcher);
  if (watcher.place != Place::Unsynced) return;
  unsynced_.remove(watcher_key, watcher);
  turns_.erase(watcher_key);
}

void WatchStore::make_victim(WatcherKey watcher_key, Watcher& watcher, VictimEntry entry,
                             bool& has_victims) {
  move(watcher_key, watcher, Place::Victim);
  if (!has_victims || victims_.empty()) victims_.push_back(VictimBatch());
  has_victims = true;
  victims_.edit(victims_.size() - 1).put(watcher_key, std::move(entry));
}

Canceled WatchStore::cancel(WatcherKey watcher_key) {
  const Watcher* watcher = watchers_.find(watcher_key);
  /// Go on only if the stream has a watch with this id. Shows `watcher_key.id`.
  if (watcher == nullptr) {
    return Canceled::Unknown;
  }
  /// Go on only if the victim loop is not resending this watcher's events right now.
  if (watcher->place == Place::Moving) {
    return Canceled::Busy;
  }
  leave_group(watcher_key, *watcher);
  for (std::size_t i = 0; watcher->place == Place::Victim && i < victims_.size(); ++i) {
    if (victims_[i].contains(watcher_key)) victims_.edit(i).erase(watcher_key);
  }
  watchers_.erase(watcher_key);
  return Canceled::Done;
}

void WatchStore::restore() {
  std::vector<WatcherKey> keys;
  for (const auto& [watcher_key, watcher] : watchers_) {
    if (watcher.place == Place::Synced) keys.push_back(watcher_key);
  }
  synced_ = WatcherGroup();
  for (const WatcherKey watcher_key : keys) {
    Watcher* watcher = watchers_.edit(watcher_key);
    watcher->place = Place::Unsynced;
    watcher->restore = true;
    join_group(watcher_key, *watcher);
  }
}

// -- Streams

void WatchStore::open_stream(StreamId stream) {
  check(!streams_.contains(stream), "a stream is opened once");
  streams_.put(stream, WatchStream{.events = EventChannel(limits_.event_slots)});
}

std::optional<WatchBatch> WatchStore::receive(StreamId stream) {
  if (!has_event(stream)) return std::nullopt;
  return streams_.edit(stream)->events.pop();
}

bool WatchStore::has_event(StreamId stream) const {
  const WatchStream* half = streams_.find(stream);
  return half != nullptr && !half->events.empty();
}

bool WatchStore::close_stream(StreamId stream) {
  WatchStream* half = streams_.edit(stream);
  if (half == nullptr) return true;
  half->closed = true;
  std::vector<WatcherKey> keys;
  watchers_.visit_stream(stream, [&](WatcherKey watcher_key, const Watcher&) {
    keys.push_back(watcher_key);
    return true;
  });
  bool all = true;
  for (const WatcherKey watcher_key : keys) all &= cancel(watcher_key) == Canceled::Done;
  if (all) streams_.erase(stream);
  return all;
}

// -- Progress notifications

// A progress notification says "you have every event up to this revision", so it may be sent only when that is true.
bool WatchStore::is_in_sync(const Watcher& watcher, std::int64_t current_revision) const {
  // A client resumes after the reported revision, and would lose the events that it is still owed (etcd #15220).
  /// Go on only if the watcher is synced.
  if (!by_rule(SafetyRule::ProgressOnlyWhenSynced, watcher.place == Place::Synced)) {
    return false;
  }
  /// Bug #20221: the start revision is not checked. Shows `watcher.start_revision`.
  if (has_bug(Bug::ProgressForFutureWatch)) return true;
  // A client that resumed from a revision before its start would get events that it did not ask for.
  /// True if the store has reached the watcher's start revision.
  return current_revision >= watcher.start_revision;
}

bool WatchStore::progress(WatcherKey watcher_key, std::int64_t current_revision) {
  const Watcher* watcher = watchers_.find(watcher_key);
  if (watcher == nullptr || !is_in_sync(*watcher, current_revision)) return false;
  streams_.edit(watcher_key.stream)
      ->events.push(WatchBatch{.watch_id = watcher_key.id, .revision = current_revision});
  return true;
}

bool WatchStore::progress_all(StreamId stream, std::int64_t current_revision) {
  bool any = false;
  const bool all = watchers_.visit_stream(stream, [&](WatcherKey, const Watcher& watcher) {
    any = true;
    return is_in_sync(watcher, current_revision);
  });
  if (!all) return false;
  /// Go on only if the stream has at least one watcher.
  if (!any) return false;
  streams_.edit(stream)->events.push(
      WatchBatch{.watch_id = kInvalidWatchId, .revision = current_revision});
  return true;
}

namespace {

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

// Returns the first ID from `from` on that no watcher of the stream has.
WatchId next_free_id(const WatcherMap& watchers, StreamId stream, WatchId from) {
  while (watchers.contains(WatcherKey{stream, from})) ++from;
  return from;
}

Events without_filtered(const Watcher& watcher, const Events& events) {
  std::vector<Event> kept;
  for (const Event& event : *events) {
    if (!filtered(watcher, event)) kept.push_back(event);
  }
  return Events(std::move(kept));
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

}  // namespace orrery::watch
