// Watches, on the member's side: when a watcher begins, hears, falls behind, catches up.
#include "story/finders.h"
#include "story/words.h"

namespace orrery::story {
namespace {

using server::LaneKind;
using watch::Place;
using watch::Watcher;
using watch::WatcherKey;

// The watcher that the step served; none = it served none.
std::optional<WatcherKey> served(const StepScene& s) {
  if (!s.runs() || s.lane == nullptr) return std::nullopt;
  if (s.on_lane(LaneKind::Apply) && s.was->apply.phase == server::ApplyLane::Phase::SendWatch) {
    return s.was->apply.notify.sends.front().who;
  }
  if (s.on_lane(LaneKind::SyncWatchers) && s.was->sync.phase == server::SyncLane::Phase::Send) {
    const watch::SyncRound& round = s.was->sync.round;
    return round.notices.empty() ? round.sends.front().who : round.notices.front();
  }
  const bool retries =
      s.on_lane(LaneKind::SyncVictims) && s.was->victims.phase == server::VictimLane::Phase::Retry;
  return retries ? std::optional(s.was->victims.round.to_try.begin()->first) : std::nullopt;
}

std::string owner(const StepScene& s, WatcherKey who) {
  const server::StreamLane* stream = s.is->streams.find(who.stream.value());
  return stream == nullptr ? "somebody" : server::to_text(stream->client);
}

void tell_owner(const StepScene& s, WatcherKey who, Values& v) {
  const server::StreamLane* stream = s.is->streams.find(who.stream.value());
  v.set("c", owner(s, who));
  if (stream != nullptr) v.about().client = stream->client.no;
}

// What the step has put into the watcher's channel; null = nothing.
const watch::WatchBatch* batch_put(const StepScene& s, WatcherKey who) {
  const auto* was = s.was->watches.streams().find(who.stream);
  const auto* is = s.is->watches.streams().find(who.stream);
  if (was == nullptr || is == nullptr || is->events.used() <= was->events.used()) return nullptr;
  return &is->events.queue().back();
}

bool moved(const StepScene& s, WatcherKey who, Place to) {
  const Watcher* was = s.was->watches.find(who);
  const Watcher* is = s.is->watches.find(who);
  return is != nullptr && is->place == to && (was == nullptr || was->place != to);
}

// The one that the step has made.
struct NewWatcher {
  WatcherKey who;
  const Watcher* watcher = nullptr;
};

std::optional<NewWatcher> begun(const StepScene& s) {
  if (!s.runs() || !s.on_lane(LaneKind::StreamRecv)) return std::nullopt;
  if (s.is->watches.watchers().size() <= s.was->watches.watchers().size()) return std::nullopt;
  const server::StreamLane* stream = s.is->streams.find(s.lane->no);
  if (stream == nullptr || !stream->stream.unsent) return std::nullopt;
  const WatcherKey who{watch::StreamId(s.lane->no), stream->stream.unsent->watch_id};
  const Watcher* watcher = s.is->watches.find(who);
  if (watcher == nullptr) return std::nullopt;
  return NewWatcher{who, watcher};
}

void tell_watcher(const StepScene& s, const NewWatcher& one, Values& v) {
  tell_owner(s, one.who, v);
  v.set("keys", range_words(one.watcher->key, one.watcher->range_end));
  v.set("rev", one.watcher->start_revision);
}

// Of the victims that the step has put back into a group, one that is there now.
std::optional<WatcherKey> settled(const StepScene& s, Place place) {
  const bool settles = s.runs() && s.on_lane(LaneKind::SyncVictims) &&
                       s.was->victims.phase == server::VictimLane::Phase::Settle;
  if (!settles) return std::nullopt;
  for (const auto& [who, entry] : s.was->victims.round.delivered) {
    if (moved(s, who, place)) return who;
  }
  return std::nullopt;
}

}  // namespace

bool watcher_behind(const StepScene& s, Values& v) {
  const auto one = begun(s);
  if (!one || one->watcher->place != Place::Unsynced) return false;
  tell_watcher(s, *one, v);
  return true;
}

bool watcher_from_revision(const StepScene& s, Values& v) {
  const auto one = begun(s);
  if (!one || one->watcher->start_revision == 0) return false;
  tell_watcher(s, *one, v);
  return true;
}

bool watcher_from_now(const StepScene& s, Values& v) {
  const auto one = begun(s);
  if (!one) return false;
  tell_watcher(s, *one, v);
  return true;
}

// Who ends a write tells watchers first.
bool events_ready_first(const StepScene& s, Values& v) {
  if (!events_ready(s, v)) return false;
  return batch_put(s, *served(s))->events->back().kv.mod_revision > s.is->store.current_revision();
}

bool events_ready(const StepScene& s, Values& v) {
  const auto who = served(s);
  const watch::WatchBatch* batch = who ? batch_put(s, *who) : nullptr;
  if (batch == nullptr || batch->events->empty()) return false;
  tell_owner(s, *who, v);
  v.set("rev", batch->events->back().kv.mod_revision);
  return true;
}

bool waits_aside(const StepScene& s, Values& v) {
  const auto who = served(s);
  if (!who || !moved(s, *who, Place::Victim)) return false;
  tell_owner(s, *who, v);
  return true;
}

bool caught_up(const StepScene& s, Values& v) {
  const auto sent = served(s);
  const auto who = sent && moved(s, *sent, Place::Synced) ? sent : settled(s, Place::Synced);
  if (!who) return false;
  tell_owner(s, *who, v);
  return true;
}

bool missed_meanwhile(const StepScene& s, Values& v) {
  const auto who = settled(s, Place::Unsynced);
  if (!who) return false;
  tell_owner(s, *who, v);
  return true;
}

bool wants_compacted(const StepScene& s, Values& v) {
  const auto who = served(s);
  if (!who || !moved(s, *who, Place::Compacted)) return false;
  tell_owner(s, *who, v);
  v.set("rev", s.is->watches.find(*who)->min_revision);
  return true;
}

}  // namespace orrery::story
