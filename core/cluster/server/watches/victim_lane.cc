#include "server/watches/victim_lane.h"

#include "server/context.h"

namespace orrery::server {

using VictimPhase = VictimLane::Phase;

static VictimPhase end_victim_round(Context& context, VictimLane& lane) {
  lane.round = {};
  lane.next = context.now() + context.settings().watches.victim_interval.value();
  arm_watch_loops(context);
  return VictimPhase::Take;
}

// A victim is a watcher whose channel was full. It keeps the events that did not fit, and gets no others until this
// loop has sent them.
VictimPhase sync_victims_loop(Context& context, VictimLane& lane) {
  watch::WatchStore& watches = context.memory.watches;
  switch (lane.phase) {
    case VictimPhase::Take:  // waits for a victim, the 10 ms timer and the watch mutex
      lane.round = watches.take_victims();
      return lane.round.has_retry() ? VictimPhase::Retry : end_victim_round(context, lane);

    // Tries one watcher. That needs no mutex, because no other lane can find a watcher that this round has taken.
    case VictimPhase::Retry: {
      const watch::Sent sent = watches.retry_one(lane.round);
      touch_stream_of(context, sent.watcher_key.stream);
      if (lane.round.has_retry()) return VictimPhase::Retry;
      return lane.round.has_settle() ? VictimPhase::Settle : VictimPhase::PutBack;
    }

    // A watcher that got its events becomes synced, or unsynced if it has missed a write. Without the mutex, it could
    // become synced while a write that has skipped it is under way.
    case VictimPhase::Settle:  // waits for the watch mutex
      watches.settle(lane.round, context.memory.store.current_revision());
      if (lane.round.has_retry()) return VictimPhase::Retry;  // the next batch
      return lane.round.has_put_back() ? VictimPhase::PutBack : end_victim_round(context, lane);

    // A watcher whose channel is still full stays a victim.
    case VictimPhase::PutBack:  // waits for the watch mutex
      watches.put_back(lane.round);
      return end_victim_round(context, lane);  // back to Take
  }
  return lane.phase;
}

// differs: a new victim wakes etcd's loop at once. Orrery's first retry waits for the next tick, at most 10 ms.
Readiness victim_readiness(const ConstContext& context) {
  const VictimLane& lane = context.memory.victims;
  switch (lane.phase) {
    case VictimPhase::Take:
      /// Go on only if a watcher is a victim.
      if (!context.memory.watches.has_victims()) return kBlocked;
      return watch_mutex_is_free(context) ? ready_at(lane.next) : kBlocked;
    case VictimPhase::Retry: return kReady;
    case VictimPhase::Settle:
    case VictimPhase::PutBack: return ready_if(watch_mutex_is_free(context));
  }
  return kBlocked;
}

std::string_view to_text(VictimLane::Phase phase) {
  switch (phase) {
    case VictimPhase::Take: return "take";
    case VictimPhase::Retry: return "retry";
    case VictimPhase::Settle: return "settle";
    case VictimPhase::PutBack: return "put-back";
  }
  return "";
}

}  // namespace orrery::server
