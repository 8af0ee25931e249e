#include "server/snapshots/snapshot_lane.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/text.h"
#include "datadir/v2_store.h"
#include "server/context.h"
#include "wal/snap.h"

namespace orrery::server {
namespace {

constexpr std::uint64_t kMemorySnapshotEvery = 100;  // etcd 3.6: memorySnapshotCount

const SnapshotJob& current_job(const SnapshotLane& lane) {
  return *lane.jobs.front();
}

SnapshotPhase end_job(SnapshotLane& lane) {
  lane.jobs.drop_front(1);
  lane.path.clear();
  return SnapshotPhase::Create;
}

// Returns false if there is no need for the snapshot any more.
bool create(VolatileState& memory, const SnapshotJob& job) {
  const auto made = memory.raft.storage().create_snapshot(
      job.snapshot.index, job.snapshot.conf_state, job.snapshot.data);
  /// Go on only if raft's storage holds no newer snapshot. The leader may have sent one beyond `job.snapshot.index`
  /// since the job was queued.
  if (!made.has_value()) return false;
  memory.memory_snapshot = job.snapshot.index;
  return true;
}

// Returns the index up to which Raft's storage may be compacted, or 0 if it may not.
Index compact_to(const Context& context, Index snapshot) {
  const std::uint64_t kept = context.settings().snapshots.catch_up_entries;
  if (snapshot > Index(kept)) return Index(snapshot.value() - kept);
  if (context.release_does(Change::AlwaysCompactsFirstEntry)) return Index(1);
  return Index(0);
}

void compact(Context& context, Index index) {
  VolatileState& memory = context.memory;
  /// True if no snapshot is being sent to another member.
  const bool none_under_way = memory.snap_send.transfers.empty();
  // Raft still needs the entries that it has not handed out. Only a member that applies uncommitted entries has a
  // snapshot beyond them.
  const Index to = std::min(compact_to(context, index), memory.raft.log().applying());
  // The entries after a snapshot in flight must be kept, or its receiver would need another one.
  if (!none_under_way || to < memory.raft.storage().first_index()) return;
  must(context, memory.raft.storage().compact(to), "failed to compact");
  context.note("forgets its log up to {}", to.value());
}

std::uint64_t snapshot_count_of(const Settings& settings, const Behavior& behavior) {
  if (settings.snapshots.count != 0) return settings.snapshots.count;
  return behavior.default_snapshot_count;
}

}  // namespace

std::string_view to_text(SnapshotLane::Phase phase) {
  switch (phase) {
    case SnapshotPhase::Create: return "create";
    case SnapshotPhase::WriteFile: return "write-file";
    case SnapshotPhase::SyncFile: return "sync-file";
    case SnapshotPhase::Record: return "record";
    case SnapshotPhase::SyncRecord: return "sync-record";
    case SnapshotPhase::Release: return "release";
    case SnapshotPhase::Compact: return "compact";
  }
  return "";
}

bool wants_snapshot_on_disk(const VolatileState& memory, const Settings& settings,
                            const Behavior& behavior) {
  return memory.applied.value() - memory.snapshot_index.value() >
         snapshot_count_of(settings, behavior);
}

bool wants_snapshot(const VolatileState& memory, const Settings& settings,
                    const Behavior& behavior) {
  if (wants_snapshot_on_disk(memory, settings, behavior)) return true;
  if (!behavior.release_does(Change::MemorySnapshots)) return false;
  return memory.applied.value() > memory.memory_snapshot.value() + kMemorySnapshotEvery;
}

bool are_same_members(const Membership& one, const Membership& other) {
  return one.members().size() == other.members().size() &&
         std::ranges::all_of(one.members(), [&](const auto& entry) {
           const rpc::Member* found = other.find(entry.first);
           return found != nullptr && found->is_learner == entry.second.is_learner;
         });
}

// Uses the membership at the applied index. During log replay after a restart the backend is ahead of that index, and
// a member that started from the backend's membership would treat the following changes as already made.
raftpb::Snapshot applied_snapshot(const Context& context) {
  const VolatileState& memory = context.memory;
  const bool is_ahead =
      memory.applied < memory.consistent || !are_same_members(memory.v2_members, memory.membership);
  const Membership& known = is_ahead ? memory.v2_members : memory.membership;
  std::vector<datadir::MemberInfo> members;
  for (const auto& [id, member] : known.members()) members.push_back(member);
  std::vector<NodeId> removed;
  for (const auto& [id, unused] : memory.v2_members.removed()) removed.push_back(id);
  if (!context.has_correction(Correction::SnapshotsKeepRemovedIds)) removed.clear();
  return {.data = Blob(datadir::encode_v2_store(members, memory.membership.version(), removed)),
          .conf_state = memory.conf_state,
          .index = memory.applied,
          .term = memory.applied_term};
}

void begin_snapshot(Context& context) {
  VolatileState& memory = context.memory;
  SnapshotJob job;
  job.to_disk = wants_snapshot_on_disk(memory, context.settings(), context.behavior());
  job.snapshot = applied_snapshot(context);
  if (job.to_disk) memory.snapshot_index = memory.applied;
  memory.memory_snapshot = memory.applied;
  memory.snapshot.jobs.push_back(CopyOnWrite<SnapshotJob>(std::move(job)));
}

namespace {

// Reports whether the file belongs to a snapshot that has arrived but is not installed yet.
bool is_awaited(const Context& context, const std::string& path) {
  /// Bug #18055: the file `path` is removed anyway, and installing the snapshot panics.
  if (context.has_bug(Bug::SnapdbCleanupRacesApply)) return false;
  return std::ranges::any_of(context.memory.apply.jobs, [&](const auto& job) {
    return !job->snapshot.empty() && received_db_path(job->snapshot.index) == path;
  });
}

}  // namespace

void release_snapshot(Context& context, Index index) {
  VolatileState& memory = context.memory;
  memory.wal.release_to(index);
  disk::Disk& disk = context.member.edit_disk();
  for (const std::string& name : disk.list(kSnapDir)) {
    const std::string path = text("{}/{}", kSnapDir, name);
    const bool older = name.ends_with(".snap.db") && path < received_db_path(index);
    if (older && !is_awaited(context, path)) {
      (void)disk.remove(path);  // tried again at the next release
    }
  }
  if (memory.purge.armed) return;
  memory.purge.armed = true;
  memory.purge.next = next_tick_after(context.now(), seconds(30));
}

std::string received_db_path(Index index) {
  return text("{}/{:016x}.snap.db", kSnapDir, index.value());
}

// -- The loop

SnapshotPhase snapshot_loop(Context& context, SnapshotLane& lane) {
  VolatileState& memory = context.memory;
  disk::Disk& disk = context.member.edit_disk();
  const SnapshotJob& job = current_job(lane);
  const raftpb::Snapshot& snapshot = job.snapshot;
  switch (lane.phase) {
    case SnapshotPhase::Create:  // waits for a job from the apply loop
      if (!create(memory, job)) return end_job(lane);
      return job.to_disk ? SnapshotPhase::WriteFile : SnapshotPhase::Compact;

    case SnapshotPhase::WriteFile:
      lane.path = must(context.effects, wal::write_snap(disk, kSnapDir, snapshot),
                       "failed to save snapshot");
      lane.due = context.when_synced();
      return SnapshotPhase::SyncFile;

    case SnapshotPhase::SyncFile:  // waits for the disk
      must(context, wal::sync_snap(disk, lane.path), "failed to save snapshot");
      return SnapshotPhase::Record;

    // A restart trusts only a file that the WAL names, so it never finds half a snapshot.
    case SnapshotPhase::Record:  // waits while the Raft loop syncs the WAL
      must(context,
           memory.wal.write_snapshot(disk, {snapshot.index, snapshot.term, snapshot.conf_state}),
           "failed to save snapshot");
      lane.due = context.when_synced();
      return SnapshotPhase::SyncRecord;

    case SnapshotPhase::SyncRecord:  // waits for the disk
      must(context, memory.wal.sync(disk), "failed to sync the WAL");
      context.note("has a snapshot at {} on disk", snapshot.index.value());
      return SnapshotPhase::Release;

    case SnapshotPhase::Release:
      release_snapshot(context, snapshot.index);
      return SnapshotPhase::Compact;

    case SnapshotPhase::Compact: compact(context, snapshot.index); return end_job(lane);
  }
  return lane.phase;
}

// -- What each phase waits for

Readiness snapshot_readiness(const ConstContext& context) {
  const SnapshotLane& lane = context.memory.snapshot;
  /// Go on only if a snapshot is to be made.
  if (lane.jobs.empty()) return kBlocked;
  switch (lane.phase) {
    case SnapshotPhase::Record: {
      const RaftLane::Phase raft = context.memory.raft_lane.phase;
      const bool busy = raft == RaftLane::Phase::WalSync || raft == RaftLane::Phase::WalCut ||
                        raft == RaftLane::Phase::SyncRecord;
      /// Go on only if nobody else writes to the log.
      if (busy) return kBlocked;
      return kReady;
    }
    case SnapshotPhase::SyncFile:
    case SnapshotPhase::SyncRecord: return ready_at(lane.due);
    case SnapshotPhase::Create:
    case SnapshotPhase::WriteFile:
    case SnapshotPhase::Release:
    case SnapshotPhase::Compact: return kReady;
  }
  return kBlocked;
}

}  // namespace orrery::server
