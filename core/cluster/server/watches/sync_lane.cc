#include "server/watches/sync_lane.h"

#include <utility>
#include <vector>

#include "base/safety_rules.h"
#include "server/context.h"

namespace orrery::server {

using SyncPhase = SyncLane::Phase;

static std::vector<mvccpb::Event> read_history(const Context& context,
                                               const watch::SyncRound& round) {
  if (!round.wants_scan()) return {};
  const VolatileState& memory = context.memory;
  auto events =
      memory.store.events_in(memory.backend, round.min_revision, round.current_revision + 1);
  if (!events) context.panic(events.error().detail);
  return std::move(*events);
}

// etcd holds revMu for the whole round, which keeps compactions out. Here one can come after the choice, and the scan
// would then skip events. Nothing has been sent yet, so the round chooses again, as if it had begun after that.
static void choose_again_if_compacted(Context& context, watch::SyncRound& round) {
  const mvcc::Store& store = context.memory.store;
  if (store.compact_revision() == round.compact_revision) return;
  if (!context.has_correction(Correction::CatchUpSeesCompaction)) return;
  round =
      context.memory.watches.choose_unsynced(store.current_revision(), store.compact_revision());
}

static SyncPhase end_round(Context& context, SyncLane& lane) {
  lane.round = {};
  lane.next = context.now() + context.settings().watches.sync_interval.value();
  if (context.memory.watch_mutex.owner == LaneKind::SyncWatchers) release_watch_mutex(context);
  arm_watch_loops(context);
  return SyncPhase::Choose;
}

// A write notifies only the synced watchers. This loop sends the others what they have missed, until they are synced.
SyncPhase sync_watchers_loop(Context& context, SyncLane& lane) {
  watch::WatchStore& watches = context.memory.watches;
  const mvcc::Store& store = context.memory.store;
  switch (lane.phase) {
    case SyncPhase::Choose:  // waits for an unsynced watcher, the 100 ms timer and the watch mutex
      // A write that ended between the scan and the move to synced would be too late for the one and too early for the
      // other, so its events would never be sent. The mutex makes it wait until the round is over.
      if (follows(SafetyRule::HoldWatchMutex)) acquire_watch_mutex(context, LaneKind::SyncWatchers);
      lane.round = watches.choose_unsynced(store.current_revision(), store.compact_revision());
      return SyncPhase::Scan;

    // One scan serves all chosen watchers, from the oldest revision that any of them needs.
    case SyncPhase::Scan: {
      choose_again_if_compacted(context, lane.round);
      const std::vector<mvccpb::Event> events = read_history(context, lane.round);
      context.note("reads the history: {} event(s) up to revision {}", events.size(),
                   lane.round.current_revision);
      watches.give_events(lane.round, events);
      return lane.round.done() ? end_round(context, lane) : SyncPhase::Send;
    }

    // Serves one watcher. It becomes synced if it is then owed nothing, and a victim if its channel is full. If the
    // history that it needs has been compacted, it gets an error instead.
    case SyncPhase::Send: {
      const watch::Sent sent = watches.send_one(lane.round);
      touch_stream_of(context, sent.watcher_key.stream);
      context.note("catches watcher {} up: {}", to_text(sent.watcher_key), to_text(sent.kind));
      if (!lane.round.done()) return SyncPhase::Send;
      return end_round(context, lane);  // releases the mutex, and goes back to Choose
    }
  }
  return lane.phase;
}

// Once a round has begun, it never waits. In particular, it does not wait for a client.
Readiness sync_readiness(const ConstContext& context) {
  const SyncLane& lane = context.memory.sync;
  if (lane.phase != SyncPhase::Choose) return kReady;
  /// Go on only if a watcher is unsynced.
  if (context.memory.watches.unsynced().empty()) return kBlocked;
  return watch_mutex_is_free(context) ? ready_at(lane.next) : kBlocked;
}

std::string_view to_text(SyncLane::Phase phase) {
  switch (phase) {
    case SyncPhase::Choose: return "choose";
    case SyncPhase::Scan: return "scan";
    case SyncPhase::Send: return "send";
  }
  return "";
}

}  // namespace orrery::server
