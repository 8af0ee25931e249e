// Implements the apply lane's phases between jobs: installing a snapshot from the leader before a job's entries, and
// taking or sending one after them.
//
//   [Install] -> the job's entries -> [Decide -> CommitFirst -> AwaitSnapshot] -> [CommitMerge -> Merge]
//
//   from: etcd server/etcdserver/server.go (applyAll, snapshotIfNeededAndCompactRaftLog)
#include "base/assert.h"
#include "base/safety_rules.h"
#include "server/lanes/apply/apply_parts.h"

namespace orrery::server {

namespace {

bool commit_ahead(Context& context);
ApplyPhase make_snapshot(Context& context);
bool follower_needs_snapshot(const VolatileState& memory);

}  // namespace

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
      return follower_needs_snapshot(memory) ? ApplyPhase::CommitMerge : ApplyPhase::Begin;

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

// A snapshot is taken of Raft's storage, which the Raft lane may still be filling.
Readiness decide_readiness(const ConstContext& context) {
  const Index stored = context.memory.raft.storage().last_index();
  return ready_if(guards(stored >= context.memory.applied, "raft's storage has all that is applied",
                         {{"stored", stored}, {"applied", context.memory.applied}}));
}

// A follower may need a snapshot while there is nothing to apply. etcd gives its apply loop an empty job for that.
bool is_snapshot_next(const ApplyLane& lane) {
  if (lane.jobs.empty()) return true;
  const ApplyJob& job = *lane.jobs.front();
  return !job.snapshot.empty() && lane.installed_job != job.no;
}

ApplyPhase begin_job(Context& context) {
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
  return follower_needs_snapshot(memory) ? ApplyPhase::CommitMerge : ApplyPhase::Begin;
}

namespace {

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
  return follower_needs_snapshot(context.memory) ? ApplyPhase::CommitMerge : ApplyPhase::Begin;
}

bool follower_needs_snapshot(const VolatileState& memory) {
  return !memory.snap_send.asked.empty();
}

}  // namespace

}  // namespace orrery::server
