// The three detours from the Raft loop (raft_lane.h): a lost leadership, a full WAL segment, and a snapshot from the
// leader.
//   from: etcd server/etcdserver/raft.go (raftNode.start), server/storage/wal/wal.go (cut)
#include "base/safety_rules.h"
#include "server/context.h"
#include "server/writes/raft_lane.h"
#include "wal/snap.h"

namespace orrery::server {
namespace {

// The next leader restarts the countdowns, so the leases that still wait for their revocation may live on.
void forget_expired_leases(const Context& context) {
  Sequence<LeaseId>& expired = context.memory.lease_lane.expired;
  if (expired.empty()) return;
  /// Bug: the leases that wait for their revocation stay in the queue. `expired.size()` should drop to 0.
  if (context.has_bug(Bug::RevokeQueueOutlivesLeadership)) return;
  expired.clear();
}

}  // namespace

// -- A lost leadership

// Renewals go to the new leader from now on, so this member must stop expiring leases.
RaftPhase demote(Context& context, const RaftLane& lane) {
  VolatileState& memory = context.memory;
  memory.lessor.demote();
  forget_expired_leases(context);
  touch_renewals(context);
  if (lane.has_snapshot()) return begin_leader_snapshot(context, lane);
  return lane.has_something_to_save() ? RaftPhase::WalWrite : RaftPhase::Append;
}

// -- A full WAL segment

// Runs one phase of rolling over to a new segment. That also syncs what was written, so it replaces WalSync.
RaftPhase wal_cut(Context& context, RaftLane& lane) {
  lane.cut = must(context.effects, context.memory.wal.cut(context.member.edit_disk(), lane.cut),
                  "failed to cut the WAL");
  if (lane.cut == wal::CutPhase::Done) return after_wal_write(context, lane);
  const bool syncing = lane.cut == wal::CutPhase::SyncTail || lane.cut == wal::CutPhase::SyncHead ||
                       lane.cut == wal::CutPhase::SyncDir;
  lane.due = syncing ? context.when_synced() : context.now();
  return RaftPhase::WalCut;
}

// -- A snapshot from the leader
//
// A follower that is too far behind gets a snapshot in place of the entries that the leader has discarded. Saving it
// takes several writes, and a crash between any two must leave a member that can start. So each write becomes durable
// before the one that refers to it, and what it replaces is deleted last:
//
//   SaveSnap, SyncSnap      write the snapshot's .snap file, and fsync it
//   RecordSnap, SyncRecord  record in the WAL that the file is complete, and fsync that
//   WalWrite, WalSync       write the hard state, whose commit index is now the snapshot's
//   SyncState               fsync it in any case; the apply lane may then install the snapshot
//   StoreSnap               put the snapshot in Raft's storage
//   Release                 allow older segments and received files to be deleted

namespace {

// Normally false. A snapshot must be saved before the hard state that refers to it. Otherwise a crash in between leaves
// a commit index beyond the end of the log, and the member cannot start (etcd #10219).
bool writes_state_first(const Context& context, const RaftLane& lane) {
  if (!lane.has_something_to_save()) return false;
  /// Bug #10219: the hard state is written before the snapshot at `lane.ready->snapshot.index`.
  if (context.has_bug(Bug::WalHardstateBeforeSnapshot)) return true;
  return !follows(SafetyRule::SnapshotBeforeHardState);
}

}  // namespace

// Raft does not campaign while a snapshot is unsaved, so this member is no leader, and has nothing to send first.
RaftPhase begin_leader_snapshot(const Context& context, const RaftLane& lane) {
  return writes_state_first(context, lane) ? RaftPhase::WalWrite : RaftPhase::SaveSnap;
}

RaftPhase after_wal_write(const Context& context, RaftLane& lane) {
  lane.due = context.when_synced();  // for SyncState, if that follows
  if (!lane.has_snapshot()) return RaftPhase::Append;
  return writes_state_first(context, lane) ? RaftPhase::SaveSnap : RaftPhase::SyncState;
}

RaftPhase save_leader_snapshot(Context& context, RaftLane& lane) {
  VolatileState& memory = context.memory;
  disk::Disk& disk = context.member.edit_disk();
  const raftpb::Snapshot& snapshot = lane.ready->snapshot;
  switch (lane.phase) {
    // The file is written before the WAL's record of it, so that a restart never trusts an incomplete snapshot.
    case RaftPhase::SaveSnap:
      lane.snap_path = must(context.effects, wal::write_snap(disk, kSnapDir, snapshot),
                            "failed to save Raft snapshot");
      lane.due = context.when_synced();
      return RaftPhase::SyncSnap;

    case RaftPhase::SyncSnap:  // waits for the disk
      must(context, wal::sync_snap(disk, lane.snap_path), "failed to save Raft snapshot");
      return RaftPhase::RecordSnap;

    case RaftPhase::RecordSnap:  // waits while the snapshot lane uses the WAL
      must(context,
           memory.wal.write_snapshot(disk, {snapshot.index, snapshot.term, snapshot.conf_state}),
           "failed to save Raft snapshot");
      lane.due = context.when_synced();
      return RaftPhase::SyncRecord;

    case RaftPhase::SyncRecord:  // waits for the disk
      must(context, memory.wal.sync(disk), "failed to sync the WAL");
      lane.due = context.when_synced();
      if (!lane.has_something_to_save() || writes_state_first(context, lane))
        return RaftPhase::SyncState;
      return RaftPhase::WalWrite;  // and from there to SyncState

    // The hard state must be durable before the apply loop installs the snapshot, and before older segments go.
    case RaftPhase::SyncState:  // waits for the disk
      must(context, memory.wal.sync(disk), "failed to sync Raft snapshot");
      lane.persisted_job = memory.apply.jobs_taken;
      return RaftPhase::StoreSnap;

    case RaftPhase::StoreSnap:
      must(context, memory.raft.storage().apply_snapshot(snapshot),
           "failed to apply Raft snapshot");
      return RaftPhase::Release;

    case RaftPhase::Release: release_snapshot(context, snapshot.index); return RaftPhase::Append;

    // raft_loop runs these.
    case RaftPhase::TakeReady:
    case RaftPhase::Demote:
    case RaftPhase::LeaderSend:
    case RaftPhase::WalWrite:
    case RaftPhase::WalSync:
    case RaftPhase::WalCut:
    case RaftPhase::Append:
    case RaftPhase::Advance: break;
  }
  return lane.phase;
}

}  // namespace orrery::server
