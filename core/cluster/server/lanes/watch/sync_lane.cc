#include "server/lanes/watch/sync_lane.h"

#include <utility>

#include "base/text.h"
#include "server/context.h"

namespace orrery::server {
namespace {

using SyncPhase = SyncLane::Phase;

void end_round(Context& context) {
  VolatileState& run = context.run;
  SyncLane& lane = run.sync;
  lane.round = {};
  lane.phase = SyncPhase::Choose;
  lane.next = context.now() + context.settings().watches.sync_interval.value();
  release_watch_mutex(context);
  arm_watch_loops(context);
}

void choose(Context& context) {
  context.trace_call();
  VolatileState& run = context.run;
  SyncLane& lane = run.sync;
  acquire_watch_mutex(context, LaneKind::SyncWatchers);
  lane.round = run.watches.choose_unsynced(run.store.current_revision(),
                                           run.store.compact_revision(), context.guards);
  lane.phase = SyncPhase::Scan;
}

void scan(Context& context) {
  context.trace_call();
  VolatileState& run = context.run;
  SyncLane& lane = run.sync;
  std::vector<mvccpb::Event> events;
  if (lane.round.wants_scan()) {
    auto read =
        run.store.events_in(run.backend, lane.round.min_revision, lane.round.current_revision + 1);
    if (!read) context.panic(read.error().detail);
    events = std::move(*read);
  }
  context.note("reads the history: {} event(s) up to revision {}", events.size(),
               lane.round.current_revision);
  run.watches.give_events(lane.round, events, context.guards);
  lane.phase = SyncPhase::Send;
  if (lane.round.done()) end_round(context);
}

void send(Context& context) {
  context.trace_call();
  VolatileState& run = context.run;
  SyncLane& lane = run.sync;
  const watch::Sent sent = run.watches.send_one(lane.round, context.guards);
  touch_stream_of(context, sent.who.stream);
  if (context.step.noting()) {
    context.note("catches watcher {} up: {}", watch::to_text(sent.who), watch::to_text(sent.kind));
  }
  if (lane.round.done()) end_round(context);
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

Readiness sync_readiness(const ConstContext& context) {
  const SyncLane& lane = context.run.sync;
  if (lane.phase != SyncPhase::Choose) return kReady;
  if (!context.guards(!context.run.watches.unsynced().empty(), "a watcher is unsynced")) {
    return kBlocked;
  }
  if (!watch_mutex_is_free(context)) return kBlocked;
  return ready_at(lane.next);
}

void run_sync(Context& context) {
  switch (context.run.sync.phase) {
    case SyncPhase::Choose: return choose(context);
    case SyncPhase::Scan: return scan(context);
    case SyncPhase::Send: return send(context);
  }
}

}  // namespace orrery::server
