#include "server/lanes/watch/sync_lane.h"

#include <utility>

#include "base/safety_rules.h"
#include "base/text.h"
#include "server/context.h"

namespace orrery::server {

namespace {

using SyncPhase = SyncLane::Phase;

std::vector<mvccpb::Event> read_history(const Context& context, const watch::SyncRound& round);
void note_catch_up(const Context& context, const watch::Sent& sent);
SyncPhase end_round(Context& context, SyncLane& lane);

}  // namespace

// A write notifies only the synced watchers. This loop sends the others what they have missed, until they are synced.
SyncPhase sync_watchers_loop(Context& context, SyncLane& lane) {
  watch::WatchStore& watches = context.memory.watches;
  const mvcc::Store& store = context.memory.store;
  switch (lane.phase) {
    case SyncPhase::Choose:  // waits for an unsynced watcher, the 100 ms timer and the watch mutex
      // A write that ended between the scan and the move to synced would be too late for the one and too early for the
      // other, and no lane would send it. The mutex makes it wait until the round is over (etcd's syncWatchers).
      if (follows(SafetyRule::HoldWatchMutex)) acquire_watch_mutex(context, LaneKind::SyncWatchers);
      lane.round = watches.choose_unsynced(store.current_revision(), store.compact_revision());
      return SyncPhase::Scan;

    // One scan serves all chosen watchers, from the oldest revision that any of them needs.
    case SyncPhase::Scan: {
      const std::vector<mvccpb::Event> events = read_history(context, lane.round);
      watches.give_events(lane.round, events);
      return lane.round.done() ? end_round(context, lane) : SyncPhase::Send;
    }

    // Serves one watcher (watch/catch_up.cc). It becomes synced if it is then owed nothing, and a victim if its channel
    // is full. If the history that it needs has been compacted, it gets an error instead.
    case SyncPhase::Send: {
      const watch::Sent sent = watches.send_one(lane.round);
      touch_stream_of(context, sent.watcher_key.stream);
      note_catch_up(context, sent);
      if (!lane.round.done()) return SyncPhase::Send;
      return end_round(context, lane);  // releases the mutex, and goes back to Choose
    }
  }
  return lane.phase;
}

Readiness sync_readiness(const ConstContext& context) {
  const SyncLane& lane = context.memory.sync;
  switch (lane.phase) {
    case SyncPhase::Choose:
      /// Go on only if a watcher is unsynced.
      if (context.memory.watches.unsynced().empty()) return kBlocked;
      return watch_mutex_is_free(context) ? ready_at(lane.next) : kBlocked;
    case SyncPhase::Scan:
    case SyncPhase::Send: return kReady;
  }
  return kBlocked;
}

namespace {

std::vector<mvccpb::Event> read_history(const Context& context, const watch::SyncRound& round) {
  const VolatileState& memory = context.memory;
  std::vector<mvccpb::Event> events;
  if (round.wants_scan()) {
    auto read =
        memory.store.events_in(memory.backend, round.min_revision, round.current_revision + 1);
    if (!read) context.panic(read.error().detail);
    events = std::move(*read);
  }
  context.note("reads the history: {} event(s) up to revision {}", events.size(),
               round.current_revision);
  return events;
}

SyncPhase end_round(Context& context, SyncLane& lane) {
  lane.round = {};
  lane.next = context.now() + context.settings().watches.sync_interval.value();
  if (context.memory.watch_mutex.owner == LaneKind::SyncWatchers) release_watch_mutex(context);
  arm_watch_loops(context);
  return SyncPhase::Choose;
}

void note_catch_up(const Context& context, const watch::Sent& sent) {
  if (!context.effects.noting()) return;
  context.note("catches watcher {} up: {}", watch::to_text(sent.watcher_key),
               watch::to_text(sent.kind));
}

}  // namespace

std::string_view to_text(SyncLane::Phase phase) {
  switch (phase) {
    case SyncPhase::Choose: return "choose";
    case SyncPhase::Scan: return "scan";
    case SyncPhase::Send: return "send";
  }
  return "";
}

}  // namespace orrery::server
