// Implements the phases that one entry goes through.
//   from: etcd server/etcdserver/server.go (apply, applyEntryNormal)
#include "server/lanes/apply_lane.h"

#include <vector>

#include "base/safety_rules.h"
#include "server/bugs.h"
#include "server/lanes/apply/apply_parts.h"
#include "server/lanes/watch/v2_watch.h"

namespace orrery::server {

namespace {

raftpb::Entry begin_entry(const Context& context, ApplyLane& lane);
ApplyPhase plan_entry(Context& context, const raftpb::Entry& entry);
ApplyPhase skip_entry(Context& context, const raftpb::Entry& entry);
Writes make_one_change(Context& context, ApplyLane& lane);
void find_synced_watchers(Context& context, ApplyLane& lane);
void send_to_one_watcher(Context& context, ApplyLane& lane);
ApplyPhase publish_and_unlock(Context& context, ApplyLane& lane);
void advance_applied_index(Context& context, const ApplyLane& lane);
bool has_waiting_handler(const VolatileState& memory);
ApplyPhase next_entry(Context& context);
const raftpb::Entry& current_entry(const ApplyLane& lane);
Readiness begin_readiness(const ConstContext& context);

}  // namespace

// Every member applies every committed entry exactly once, in the order of the log.
ApplyPhase apply_loop(Context& context, ApplyLane& lane) {
  VolatileState& memory = context.memory;
  switch (lane.phase) {
    case ApplyPhase::Begin: {  // waits for a committed entry from raft_loop
      if (is_snapshot_next(lane)) return begin_job(context);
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
      return lane.txn.txn.changes.empty() ? ApplyPhase::End : ApplyPhase::Notify;

    // The mutex is held until End. A watcher that became synced in between would never get this write.
    case ApplyPhase::Notify:  // waits for the watch mutex
      acquire_watch_mutex(context, LaneKind::Apply);
      find_synced_watchers(context, lane);
      return lane.notify.done() ? publish_and_unlock(context, lane) : ApplyPhase::SendWatch;

    case ApplyPhase::SendWatch:
      send_to_one_watcher(context, lane);
      return lane.notify.done() ? ApplyPhase::End : ApplyPhase::SendWatch;

    case ApplyPhase::End: return publish_and_unlock(context, lane);  // to Applied, or first Commit

    case ApplyPhase::Commit:  // waits for the disk; a put skips it unless the batch is full
      return run_and_unlock(context, lane.commit) ? ApplyPhase::Applied : ApplyPhase::Commit;

    case ApplyPhase::Applied:
      advance_applied_index(context, lane);  // linearizable reads wait for this
      if (lane.over_quota && waits_for_no_space_alarm(context)) return next_entry(context);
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

Readiness apply_readiness(const ConstContext& context) {
  const ApplyLane& lane = context.memory.apply;
  if (needs_store_lock(lane) && !store_lock_is_free(context)) return kBlocked;
  switch (lane.phase) {
    case ApplyPhase::Begin: return begin_readiness(context);
    case ApplyPhase::TakeTx: return ready_if(batch_tx_is_free(context));
    case ApplyPhase::Notify: return ready_if(watch_mutex_is_free(context));
    case ApplyPhase::Install: return readiness(context, *lane.install);
    case ApplyPhase::Decide: return decide_readiness(context);
    case ApplyPhase::AwaitSnapshot:
      return ready_if(guards(context.memory.snapshot.jobs.empty(), "the snapshot is made"));
    case ApplyPhase::Commit:
    case ApplyPhase::CommitFirst:
    case ApplyPhase::CommitMerge:
      return lane.commit ? readiness(context, *lane.commit) : ready_if(batch_tx_is_free(context));
    case ApplyPhase::Change:
    case ApplyPhase::SendWatch:
    case ApplyPhase::End:
    case ApplyPhase::Applied:
    case ApplyPhase::Wake:
    case ApplyPhase::Merge: return kReady;
  }
  return kBlocked;
}

namespace {

// -- Begin

Readiness begin_readiness(const ConstContext& context) {
  const ApplyLane& lane = context.memory.apply;
  if (lane.jobs.empty() && !context.memory.snap_send.asked.empty()) return kReady;
  /// Go on only if a committed entry waits to be applied. Shows `context.memory.applied`.
  if (lane.jobs.empty()) {
    return kBlocked;
  }
  if (is_snapshot_next(lane) || current_entry(lane).type == raftpb::EntryType::Normal)
    return kReady;
  // A membership change takes the batch tx lock in this very phase.
  return ready_if(batch_tx_is_free(context));
}

const raftpb::Entry& current_entry(const ApplyLane& lane) {
  return lane.jobs.front()->entries[lane.next_entry];
}

void forget_last_entry(ApplyLane& lane) {
  lane.what.clear();
  lane.request_id = 0;
  lane.schedules_compaction = false;
  lane.over_quota = false;
  lane.force_commit = false;
  lane.request = {};
  lane.error.reset();
  lane.response = {};
}

raftpb::Entry begin_entry(const Context& context, ApplyLane& lane) {
  forget_last_entry(lane);
  lane.began = context.now();
  return current_entry(lane);
}

// The entry's index becomes the consistent index only in TakeTx, under the lock.
// from: etcd server/etcdserver/server.go (applyEntryNormal, getTxPostLockInsideApplyHook)
void set_applying_index(Context& context, const raftpb::Entry& entry) {
  VolatileState& memory = context.memory;
  memory.applying = entry.index;
  memory.applying_term = entry.term;
  /// Bug #13766: a commit that runs before this entry takes the lock saves the entry's index without its changes, and a
  /// restart skips the entry. Shows `entry.index`.
  if (context.has_bug(Bug::CiHookUsesApplyingEntry)) memory.advance_consistent_index();
}

bool holds_request(const raftpb::Entry& entry) {
  return entry.type == raftpb::EntryType::Normal && !entry.data.empty();
}

// A membership change, or the empty entry with which a term begins. Both also change what is only in memory, such as
// Raft's configuration, so they run even if the backend has them.
ApplyPhase apply_raft_entry(Context& context, const raftpb::Entry& entry, bool is_new) {
  if (entry.type == raftpb::EntryType::Normal) {
    promote_lessor(context);
    return ApplyPhase::Applied;
  }
  apply_conf_change(context, entry, is_new);
  return context.memory.apply.commit ? ApplyPhase::Commit : ApplyPhase::Applied;
}

ApplyPhase plan_entry(Context& context, const raftpb::Entry& entry) {
  set_applying_index(context, entry);
  if (holds_request(entry)) return decode_and_plan(context, entry);
  return apply_raft_entry(context, entry, /*is_new=*/true);
}

ApplyPhase skip_entry(Context& context, const raftpb::Entry& entry) {
  if (!holds_request(entry)) return apply_raft_entry(context, entry, /*is_new=*/false);
  if (context.has_bug(Bug::PromoteReplayChecksBackend)) bug_replay_attributes(context, entry);
  return ApplyPhase::Applied;
}

// -- Change, Notify and SendWatch

// For a put, the change is its record and its place in the key index (Store::put in mvcc/store_txn.cc).
Writes make_one_change(Context& context, ApplyLane& lane) {
  if (!is_key_value_request(lane)) return change_other(context);
  VolatileState& memory = context.memory;
  const auto step = memory.store.step(memory.backend, lane.txn);
  if (!step) {
    if (context.has_bug(Bug::TxnEndBeforePanic)) bug_commit_half_of_txn(context);
    context.panic(step.error().detail);
  }
  if (step->change) {
    note_change(context, *step->change);
    move_lease(context, *step->change);
  }
  return step->done ? Writes::Done : Writes::Remain;
}

void find_synced_watchers(Context& context, ApplyLane& lane) {
  VolatileState& memory = context.memory;
  const std::vector<mvccpb::Event> events = mvcc::events_of(lane.txn.txn);
  lane.notify = memory.watches.begin_notify(lane.txn.txn.revision(), events);
  notify_v2_watches(context, events);
}

void send_to_one_watcher(Context& context, ApplyLane& lane) {
  const watch::Sent sent = context.memory.watches.notify_one(lane.notify);
  touch_stream_of(context, sent.watcher_key.stream);
  note_sent(context, sent);
}

// -- End

// Publishes the transaction's revision, and builds its response.
void finish_transaction(Context& context) {
  VolatileState& memory = context.memory;
  ApplyLane& lane = memory.apply;
  if (lane.work == ApplyLane::Work::Operations) {
    lane.response = memory.store.finish(lane.txn).response;
  } else {
    memory.store.end_write(lane.txn.txn);
    rpc::LeaseRevokeResponse response;
    response.header.revision = memory.store.current_revision();
    lane.response = rpc::LeaseResponse(response);
  }
  lane.txn = {};
  lane.notify = {};
}

void end_changes(Context& context, const ApplyLane& lane) {
  const bool in_store = lane.work != ApplyLane::Work::Whole && !lane.schedules_compaction;
  // The backend's commit saves the consistent index. etcd 3.4 has no hook for that, and saves it with the changes.
  if (!context.release_does(Change::CommitHookSavesIndex)) {
    save_index_in_transaction(context, in_store);
  }
  if (in_store) finish_transaction(context);
}

// The revision and its records become visible in this one phase, which stands in for etcd's revMu. So no reader sees
// one without the other. The client need not wait for the backend's commit, because the WAL has the entry.
ApplyPhase publish_and_unlock(Context& context, ApplyLane& lane) {
  end_changes(context, lane);
  const bool forces_commit = lane.force_commit || (lane.schedules_compaction && !lane.error);
  const BatchTx batch_tx = end_batch_tx(context, forces_commit);
  if (context.memory.watch_mutex.owner == LaneKind::Apply) {
    release_watch_mutex(context);
    arm_watch_loops(context);
  }
  if (batch_tx == BatchTx::Released) return ApplyPhase::Applied;
  lane.commit = CommitFrame{};
  return ApplyPhase::Commit;
}

// -- Applied and Wake

// The index advances whatever the entry's outcome was.
void advance_applied_index(Context& context, const ApplyLane& lane) {
  VolatileState& memory = context.memory;
  const raftpb::Entry& entry = current_entry(lane);
  memory.applied = entry.index;
  memory.applied_term = entry.term;
  memory.applied_before_snapshot.reset();
  if (entry.index > memory.consistent) count_entry_without_tx(context, entry);
  trace_if_slow(context, entry);
  for (const std::uint64_t no : memory.waiting_for_apply) context.touch_handler(no);
  note_applied(context, entry);
}

// Only the member that received the call has a handler that waits.
bool has_waiting_handler(const VolatileState& memory) {
  const ApplyLane& lane = memory.apply;
  return lane.request_id != 0 && memory.waiters.contains(lane.request_id) &&
         !is_answered_by_compact_lane(lane);
}

ApplyPhase next_entry(Context& context) {
  ApplyLane& lane = context.memory.apply;
  ++lane.next_entry;
  return lane.next_entry < lane.jobs.front()->entries.size() ? ApplyPhase::Begin : end_job(context);
}

}  // namespace

bool needs_store_lock(const ApplyLane& lane) {
  if (lane.phase == ApplyPhase::TakeTx) return lane.schedules_compaction;
  if (lane.install) return lane.install->phase == InstallFrame::Phase::Store;
  return !lane.commit &&
         (lane.phase == ApplyPhase::CommitFirst || lane.phase == ApplyPhase::CommitMerge);
}

std::string_view to_text(ApplyLane::Phase phase) {
  switch (phase) {
    case ApplyPhase::Begin: return "begin";
    case ApplyPhase::TakeTx: return "take-tx";
    case ApplyPhase::Change: return "change";
    case ApplyPhase::Notify: return "notify";
    case ApplyPhase::SendWatch: return "send-watch";
    case ApplyPhase::End: return "end";
    case ApplyPhase::Commit: return "commit";
    case ApplyPhase::Applied: return "applied";
    case ApplyPhase::Wake: return "wake";
    case ApplyPhase::Install: return "install";
    case ApplyPhase::Decide: return "decide";
    case ApplyPhase::CommitFirst: return "commit-first";
    case ApplyPhase::AwaitSnapshot: return "await-snapshot";
    case ApplyPhase::CommitMerge: return "commit-merge";
    case ApplyPhase::Merge: return "merge";
  }
  return "";
}

}  // namespace orrery::server
