#include "server/snapshots/snapshot_receive.h"

#include <utility>

#include "base/text.h"
#include "server/context.h"
#include "server/simulator/failpoints.h"

namespace orrery::server {
namespace {

constexpr std::string_view kTmpPath = "member/snap/tmp";

const ReceivedSnapshot& being_received(const SnapReceiveLane& lane) {
  return *lane.queue.front();
}

Result<void> write_blocks(disk::Disk& disk, const Sequence<Blob>& blocks) {
  auto done = disk.create(kTmpPath);
  for (std::uint64_t number = 0; done && number < blocks.size(); ++number) {
    if (blocks[number].empty()) {
      done = disk.preallocate(kTmpPath, (number + 1) * disk::kBlockBytes);
    } else {
      done = disk.write_block(kTmpPath, number, blocks[number]);
    }
  }
  return done;
}

// Replies with a failure, without passing the snapshot to Raft.
SnapReceivePhase give_up(Context& context, SnapReceiveLane& lane, const Error& error) {
  (void)context.member.edit_disk().remove(kTmpPath);
  lane.ok = false;
  context.note("cannot keep the snapshot: {}", error.detail);
  return SnapReceivePhase::Reply;
}

// The file's name must be durable before the WAL refers to it, or the member cannot restart (etcd #22340).
// The fix syncs the directory. An ordinary rename has the same effect here, because the disk's journal makes it durable
// with the .snap file, which is synced before the WAL record is written.
Result<void> give_final_name(Context& context, const std::string& path) {
  disk::Disk& disk = context.member.edit_disk();
  /// Bug #22340: the directory is not synced, so a power failure can undo the rename to `path`.
  if (context.has_bug(Bug::SnapdbRenameSkipsDirSync)) return disk.rename_unordered(kTmpPath, path);
  return disk.rename(kTmpPath, path);
}

// If a file for this index exists already, it is kept and the new one is dropped.
Result<void> rename(Context& context, Index index) {
  disk::Disk& disk = context.member.edit_disk();
  const std::string path = received_db_path(index);
  auto done = disk.exists(path) ? disk.remove(kTmpPath) : give_final_name(context, path);
  if (!done) return done;
  if (const auto error = failpoint_error(context, "snapDBDirSyncError"))
    return fail(Errc::Io, *error);
  return {};
}

}  // namespace

std::string_view to_text(SnapReceiveLane::Phase phase) {
  switch (phase) {
    case SnapReceivePhase::Write: return "write";
    case SnapReceivePhase::Sync: return "sync";
    case SnapReceivePhase::Rename: return "rename";
    case SnapReceivePhase::Process: return "process";
    case SnapReceivePhase::Reply: return "reply";
  }
  return "";
}

void receive_snapshot(Context& context, const Address& from,
                      const CopyOnWrite<SnapshotPost>& post) {
  context.memory.snap_receive.queue.push_back(
      CopyOnWrite<ReceivedSnapshot>(ReceivedSnapshot{.from = from, .post = post}));
}

// -- The loop

SnapReceivePhase snapshot_receive_loop(Context& context, SnapReceiveLane& lane) {
  disk::Disk& disk = context.member.edit_disk();
  const ReceivedSnapshot& received = being_received(lane);
  const SnapshotPost& post = *received.post;
  switch (lane.phase) {
    case SnapReceivePhase::Write:  // waits for a snapshot from the leader
      if (const auto done = write_blocks(disk, post.db); !done)
        return give_up(context, lane, done.error());
      lane.due = context.when_synced();
      return SnapReceivePhase::Sync;

    case SnapReceivePhase::Sync:  // waits for the disk
      if (const auto done = disk.fsync(kTmpPath); !done)
        return give_up(context, lane, done.error());
      return SnapReceivePhase::Rename;

    case SnapReceivePhase::Rename:
      if (const auto done = rename(context, post.message.snapshot.index); !done)
        return give_up(context, lane, done.error());
      return SnapReceivePhase::Process;

    // Raft hears of the snapshot only now, so whatever it goes on to save refers to a complete file.
    case SnapReceivePhase::Process:
      receive_raft(context, received.from.no, post.message);
      return SnapReceivePhase::Reply;

    case SnapReceivePhase::Reply:
      context.send(received.from, Channel::Calls,
                   SnapshotReply{.transfer = post.transfer, .ok = lane.ok});
      lane.queue.drop_front(1);
      lane.ok = true;
      return SnapReceivePhase::Write;
  }
  return lane.phase;
}

// -- What each phase waits for

Readiness snap_receive_readiness(const ConstContext& context) {
  const SnapReceiveLane& lane = context.memory.snap_receive;
  /// Go on only if a snapshot was posted.
  if (lane.queue.empty()) return kBlocked;
  return lane.phase == SnapReceivePhase::Sync ? ready_at(lane.due) : kReady;
}

}  // namespace orrery::server
