// What the apply lane does about snapshots. A snapshot stands for the store at one index, so this work falls to the
// lane that changes the store, at a moment when it is between two jobs:
//
//   Install        if the job has a snapshot from the leader, replace the store with it
//                  apply the job's entries (writes/apply_lane.cc)
//   Decide         if enough entries have been applied, take a snapshot, so that the log can be cut:
//   CommitFirst      commit the backend, which must have all that the snapshot covers
//   AwaitSnapshot    wait until the snapshot lane has saved it
//   CommitMerge    if a follower needs a snapshot, commit the backend,
//   Merge            and send its file with Raft's MsgSnap
//
//   from: etcd server/etcdserver/server.go (applyAll, snapshotIfNeededAndCompactRaftLog)
#include "base/assert.h"
#include "base/safety_rules.h"
#include "server/writes/apply_parts.h"

namespace orrery::server {
namespace {

// Returns Begin, unless a follower needs a snapshot first.
ApplyPhase merge_or_begin(const VolatileState& memory) {
  return memory.snap_send.asked.empty() ? ApplyPhase::Begin : ApplyPhase::CommitMerge;
}

// Runs one phase of a backend commit, and returns true after the last. The commit precedes taking or sending a
// snapshot, so that the file's consistent index is not behind the snapshot.
bool commit_ahead(Context& context) {
  ApplyLane& lane = context.memory.apply;
  if (!lane.commit) {
    acquire(context.memory.batch_tx, LaneKind::Apply);
    if (!context.release_does(Change::CommitHookSavesIndex)) save_consistent_index(context);
    lane.commit = CommitFrame{};
  }
  return run_and_unlock(context, lane.commit);
}

ApplyPhase make_snapshot(Context& context) {
  begin_snapshot(context);
  // Up to etcd 3.5, a separate goroutine saves the snapshot. From 3.6 on, the apply loop waits for it.
  if (context.release_does(Change::ApplyWaitsForSnapshot)) return ApplyPhase::AwaitSnapshot;
  return merge_or_begin(context.memory);
}

}  // namespace

// -- The ways in from apply_loop

// A follower may need a snapshot while there is nothing to apply. etcd gives its apply loop an empty job for that.
bool is_snapshot_next(const ApplyLane& lane) {
  if (lane.jobs.empty()) return true;
  const ApplyJob& job = *lane.jobs.front();
  return !job.snapshot.empty() && lane.installed_job != job.no;
}

ApplyPhase turn_to_snapshot(Context& context) {
  ApplyLane& lane = context.memory.apply;
  if (lane.jobs.empty()) return ApplyPhase::CommitMerge;
  lane.install = InstallFrame{};
  return ApplyPhase::Install;
}

ApplyPhase end_job(Context& context) {
  VolatileState& memory = context.memory;
  ApplyLane& lane = memory.apply;
  lane.jobs_done = lane.jobs.front()->no;
  lane.jobs.drop_front(1);
  lane.next_entry = 0;
  if (wants_snapshot(memory, context.settings(), context.behavior())) return ApplyPhase::Decide;
  return merge_or_begin(memory);
}

// -- The phases

ApplyPhase snapshots_between_jobs(Context& context, ApplyLane& lane) {
  const VolatileState& memory = context.memory;
  switch (lane.phase) {
    // Installs the leader's snapshot, in the steps of snapshot_install.h.
    case ApplyPhase::Install:  // waits until raft_loop has saved it, then for locks and the disk
      check(lane.install.has_value(), "the install phase has its frame");
      if (!run_frame(context, *lane.install)) return ApplyPhase::Install;
      lane.install.reset();
      lane.installed_job = lane.jobs.front()->no;
      return lane.jobs.front()->entries.empty() ? end_job(context) : ApplyPhase::Begin;

    // Takes a snapshot of this member, so that its log can be cut.
    case ApplyPhase::Decide: {  // waits until Raft's storage has every applied entry
      const bool to_disk = wants_snapshot_on_disk(memory, context.settings(), context.behavior());
      // A restart replays only the log after the snapshot, so the backend must have everything before it (section 7).
      if (to_disk && follows(SafetyRule::BackendBeforeSnapshot)) return ApplyPhase::CommitFirst;
      return make_snapshot(context);
    }

    case ApplyPhase::CommitFirst:  // waits for the batch tx lock, and then for the disk
      return commit_ahead(context) ? make_snapshot(context) : ApplyPhase::CommitFirst;

    case ApplyPhase::AwaitSnapshot:  // waits until the snapshot lane has saved it
      return merge_or_begin(memory);

    // Sends Raft's MsgSnap to a follower, together with the backend file.
    case ApplyPhase::CommitMerge:  // waits for the batch tx lock, and then for the disk
      return commit_ahead(context) ? ApplyPhase::Merge : ApplyPhase::CommitMerge;

    case ApplyPhase::Merge: send_merged_snapshot(context); return ApplyPhase::Begin;

    // apply_loop runs these.
    case ApplyPhase::Begin:
    case ApplyPhase::TakeTx:
    case ApplyPhase::Change:
    case ApplyPhase::Notify:
    case ApplyPhase::SendWatch:
    case ApplyPhase::End:
    case ApplyPhase::Commit:
    case ApplyPhase::Applied:
    case ApplyPhase::Wake: break;
  }
  return lane.phase;
}

Readiness between_jobs_readiness(const ConstContext& context) {
  const VolatileState& memory = context.memory;
  const ApplyLane& lane = memory.apply;
  if (lane.phase == ApplyPhase::Install) return readiness(context, *lane.install);
  if (lane.phase == ApplyPhase::CommitFirst || lane.phase == ApplyPhase::CommitMerge)
    return lane.commit ? readiness(context, *lane.commit) : ready_if(batch_tx_is_free(context));
  if (lane.phase == ApplyPhase::Decide) {
    // A snapshot is taken of Raft's storage, which the Raft lane may still be filling.
    const Index stored = memory.raft.storage().last_index();
    /// Go on only if raft's storage has all that is applied.
    if (stored < memory.applied) return kBlocked;
  }
  if (lane.phase == ApplyPhase::AwaitSnapshot) {
    /// Go on only if the snapshot is made.
    if (!memory.snapshot.jobs.empty()) return kBlocked;
  }
  return kReady;
}

}  // namespace orrery::server
