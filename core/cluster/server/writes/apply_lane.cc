// The steps that apply one entry, in the order in which they run, then the loop itself, and last what it waits for.
//   from: etcd server/etcdserver/server.go (apply, applyEntryNormal)
#include "server/writes/apply_lane.h"

#include <vector>

#include "base/safety_rules.h"
#include "server/simulator/bugs.h"
#include "server/watches/v2_watch.h"
#include "server/writes/apply_parts.h"

namespace orrery::server {
namespace {

// -- Begin

const raftpb::Entry& current_entry(const ApplyLane& lane) {
  return lane.jobs.front()->entries[lane.next_entry];
}

// Clears what the previous entry has left in the lane, and returns the entry to apply now.
raftpb::Entry begin_entry(const Context& context, ApplyLane& lane) {
  lane.request_id = 0;
  lane.work = NoWork{};
  lane.response = {};
  lane.error.reset();
  lane.over_quota = false;
  lane.slow_entries.request.clear();
  lane.slow_entries.began = context.now();
  return current_entry(lane);
}

// -- Change

// A put is one change: its record goes into the batch, and its revision into the index that maps each key
// to its revisions. step() calls Store::put for that. A transaction may be many changes. Readers see none of them yet.
Writes run_one_operation(Context& context, ApplyLane& lane) {
  VolatileState& memory = context.memory;
  const auto step = memory.store.step(memory.backend, lane.cursor);
  // Planning has found every error that is the request's fault. This one is the member's own, and its peers will apply
  // the entry. To skip it would be to diverge from them, so the member stops.
  if (!step) {
    /// Bug #18749: the changes so far are saved first.
    if (context.has_bug(Bug::TxnEndBeforePanic)) bug_commit_half_of_txn(context);
    context.panic(step.error().detail);
  }
  if (step->change) {
    note_change(context, *step->change);
    move_lease(context, *step->change);  // the key now belongs to the lease that it names, if any
  }
  return step->done ? Writes::Done : Writes::Remain;
}

Writes make_one_change(Context& context, ApplyLane& lane) {
  if (holds_alternative<KeyValueWork>(lane.work)) return run_one_operation(context, lane);
  if (auto* revocation = get_if<RevocationWork>(&lane.work))
    return revoke_next(context, *revocation);
  if (const auto* compaction = get_if<CompactionWork>(&lane.work)) {
    schedule_compaction(context, *compaction);
  } else {
    apply_service(context, get<ServiceWork>(lane.work));
  }
  return Writes::Done;
}

// -- Notify and SendWatch

// A watcher is called synced if it has all earlier events. One that is behind reads this write from the store later.
void find_synced_watchers(Context& context, ApplyLane& lane) {
  VolatileState& memory = context.memory;
  const std::vector<mvccpb::Event> events = mvcc::events_of(lane.cursor.txn);
  lane.notify = memory.watches.begin_notify(lane.cursor.txn.revision(), events);
  notify_v2_watches(context, events);  // for clients of etcd's older API
}

// This only queues the events, and never waits, so a slow client cannot hold up the writes of others.
void send_to_one_watcher(Context& context, ApplyLane& lane) {
  const watch::Sent sent = context.memory.watches.notify_one(lane.notify);
  touch_stream_of(context, sent.watcher_key.stream);
  note_sent(context, sent);
}

// -- End

// Advances the store's revision, and builds the response.
void finish_transaction(mvcc::Store& store, ApplyLane& lane) {
  if (holds_alternative<KeyValueWork>(lane.work)) {
    lane.response = store.finish(lane.cursor).response;
  } else {
    store.end_write(lane.cursor.txn);
    rpc::LeaseRevokeResponse response;
    response.header.revision = store.current_revision();
    lane.response = rpc::LeaseResponse(response);
  }
  lane.cursor = {};
  lane.notify = {};
}

// True for a put, and for whatever else has made its changes one by one in a transaction of the store.
bool has_open_transaction(const ApplyLane& lane) {
  return holds_alternative<KeyValueWork>(lane.work) || holds_alternative<RevocationWork>(lane.work);
}

// False for a put, which can stay in the batch for a while. A compaction is one of the few requests that cannot.
bool forces_commit(const ApplyLane& lane) {
  if (const auto* service = get_if<ServiceWork>(&lane.work)) return service->forces_commit;
  return holds_alternative<CompactionWork>(lane.work) && !lane.error;
}

// Today the next backend commit saves the consistent index. In etcd 3.4, each entry must see to that itself.
void save_index_in_older_release(Context& context, const ApplyLane& lane) {
  if (!context.release_does(Change::CommitHookSavesIndex))
    save_index_in_transaction(context, has_open_transaction(lane));
}

// The revision and its records become visible in this one phase, so no reader sees one without the other. (etcd needs
// another lock for that, revMu.) Then both locks are released, unless the batch has to be committed first.
ApplyPhase publish_and_unlock(Context& context, ApplyLane& lane) {
  VolatileState& memory = context.memory;
  save_index_in_older_release(context, lane);
  if (has_open_transaction(lane)) finish_transaction(memory.store, lane);

  const BatchTx batch_tx = end_batch_tx(context, forces_commit(lane));
  if (memory.watch_mutex.owner == LaneKind::Apply) {
    release_watch_mutex(context);
    arm_watch_loops(context);  // they serve the watchers that are behind
  }
  if (batch_tx == BatchTx::Released) return ApplyPhase::Applied;
  lane.commit = CommitFrame{};
  return ApplyPhase::Commit;
}

// -- Applied and Wake

// An entry that was refused or skipped counts too: it has had all the effect that it will ever have.
void advance_applied_index(Context& context, const ApplyLane& lane) {
  VolatileState& memory = context.memory;
  const raftpb::Entry& entry = current_entry(lane);
  memory.applied = entry.index;
  memory.applied_term = entry.term;
  memory.applied_before_snapshot.reset();
  if (entry.index > memory.consistent) count_entry_without_tx(context, entry);  // it had no TakeTx
  trace_if_slow(context, entry);
  // A call may be waiting for the entry that creates its token or its lease.
  for (const std::uint64_t no : memory.waiting_for_apply) context.touch_handler(no);
  note_applied(context, entry);
}

// Only the member that received the call has a handler that waits. The others drop the response. A compaction's
// caller may have asked to wait longer, until the old records are gone.
bool has_waiting_handler(const VolatileState& memory) {
  const ApplyLane& lane = memory.apply;
  return lane.request_id != 0 && memory.waiters.contains(lane.request_id) &&
         !is_answered_by_compact_lane(lane);
}

// Returns Begin, unless the job is finished and a snapshot is due.
ApplyPhase next_entry(Context& context) {
  ApplyLane& lane = context.memory.apply;
  ++lane.next_entry;
  return lane.next_entry < lane.jobs.front()->entries.size() ? ApplyPhase::Begin : end_job(context);
}

}  // namespace

// -- The loop

// Every member applies every committed entry exactly once, in the order of the log.
ApplyPhase apply_loop(Context& context, ApplyLane& lane) {
  VolatileState& memory = context.memory;
  switch (lane.phase) {
    case ApplyPhase::Begin: {  // waits for a committed entry from raft_loop
      if (is_snapshot_next(lane)) return turn_to_snapshot(context);
      const raftpb::Entry entry = begin_entry(context, lane);
      // A restart replays the log. Applying an entry twice would create revisions that no peer has (etcd #11651).
      /// True if the entry is newer than the consistent index.
      const bool is_new = by_rule(SafetyRule::SkipAppliedEntries, entry.index > memory.consistent);
      if (!is_new) return skip_entry(context, entry);  // to Applied
      return plan_entry(context, entry);               // to TakeTx, or to Applied if it is refused
    }

    // The lock keeps a backend commit from storing the index without the entry's changes, or with half of them.
    case ApplyPhase::TakeTx:  // waits for the batch tx lock
      acquire(memory.batch_tx, LaneKind::Apply);
      memory.advance_consistent_index();
      return ApplyPhase::Change;

    case ApplyPhase::Change:
      if (make_one_change(context, lane) == Writes::Remain) return ApplyPhase::Change;
      return lane.cursor.txn.changes.empty() ? ApplyPhase::End : ApplyPhase::Notify;

    // The mutex is held until End. A watcher that became synced in between would never get this write.
    case ApplyPhase::Notify:  // waits for the watch mutex
      acquire_watch_mutex(context, LaneKind::Apply);
      find_synced_watchers(context, lane);
      if (lane.notify.done()) return publish_and_unlock(context, lane);  // nobody watches
      return ApplyPhase::SendWatch;

    case ApplyPhase::SendWatch:
      send_to_one_watcher(context, lane);
      return lane.notify.done() ? ApplyPhase::End : ApplyPhase::SendWatch;

    case ApplyPhase::End: return publish_and_unlock(context, lane);  // to Applied, or first Commit

    case ApplyPhase::Commit:  // waits for the disk; a put skips it unless the batch is full
      return run_and_unlock(context, lane.commit) ? ApplyPhase::Applied : ApplyPhase::Commit;

    case ApplyPhase::Applied:
      advance_applied_index(context, lane);  // linearizable reads wait for this
      // If the backend has outgrown its quota, the answer waits until an alarm has told the cluster so.
      if (lane.over_quota && defer_answer_until_alarm(context)) return next_entry(context);
      return has_waiting_handler(memory) ? ApplyPhase::Wake : next_entry(context);

    case ApplyPhase::Wake:
      wake_handler(context, lane.request_id, lane.error, lane.response);
      return next_entry(context);  // to Begin

    case ApplyPhase::Install:
    case ApplyPhase::Decide:
    case ApplyPhase::CommitFirst:
    case ApplyPhase::AwaitSnapshot:
    case ApplyPhase::CommitMerge:
    case ApplyPhase::Merge: return snapshots_between_jobs(context, lane);
  }
  return lane.phase;
}

// -- What each phase waits for

namespace {

Readiness begin_readiness(const ConstContext& context) {
  const VolatileState& memory = context.memory;
  const ApplyLane& lane = memory.apply;
  if (lane.jobs.empty() && !memory.snap_send.asked.empty()) return kReady;  // to send a snapshot
  /// Go on only if a committed entry waits to be applied. The Raft lane hands over only those after `memory.applied`.
  if (lane.jobs.empty()) return kBlocked;
  if (is_snapshot_next(lane) || current_entry(lane).type == raftpb::EntryType::Normal)
    return kReady;
  // A membership change takes the batch tx lock in this very phase.
  return ready_if(batch_tx_is_free(context));
}

}  // namespace

Readiness apply_readiness(const ConstContext& context) {
  const ApplyLane& lane = context.memory.apply;
  if (needs_store_lock(lane) && !store_lock_is_free(context)) return kBlocked;
  switch (lane.phase) {
    case ApplyPhase::Begin: return begin_readiness(context);
    case ApplyPhase::TakeTx: return ready_if(batch_tx_is_free(context));
    case ApplyPhase::Notify: return ready_if(watch_mutex_is_free(context));
    case ApplyPhase::Commit: return readiness(context, *lane.commit);

    case ApplyPhase::Change:
    case ApplyPhase::SendWatch:
    case ApplyPhase::End:
    case ApplyPhase::Applied:
    case ApplyPhase::Wake: return kReady;

    case ApplyPhase::Install:
    case ApplyPhase::Decide:
    case ApplyPhase::CommitFirst:
    case ApplyPhase::AwaitSnapshot:
    case ApplyPhase::CommitMerge:
    case ApplyPhase::Merge: return between_jobs_readiness(context);
  }
  return kBlocked;
}

bool needs_store_lock(const ApplyLane& lane) {
  if (lane.phase == ApplyPhase::TakeTx) return holds_alternative<CompactionWork>(lane.work);
  if (lane.install) return lane.install->phase == InstallFrame::Phase::Store;
  return !lane.commit &&
         (lane.phase == ApplyPhase::CommitFirst || lane.phase == ApplyPhase::CommitMerge);
}

}  // namespace orrery::server
