#include "server/snapshots/snapshot_receive.h"

#include <utility>

#include "base/text.h"
#include "server/context.h"
#include "server/simulator/failpoints.h"

namespace orrery::server {
namespace {

using SnapReceivePhase = SnapReceiveLane::Phase;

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
void give_up(Context& context, const Error& error) {
  SnapReceiveLane& lane = context.memory.snap_receive;
  (void)context.member.edit_disk().remove(kTmpPath);
  lane.ok = false;
  lane.phase = SnapReceivePhase::Reply;
  context.note("cannot keep the snapshot: {}", error.detail);
}

void write(Context& context) {
  SnapReceiveLane& lane = context.memory.snap_receive;
  const auto done = write_blocks(context.member.edit_disk(), being_received(lane).post->db);
  if (!done) return give_up(context, done.error());
  lane.due = context.when_synced();
  lane.phase = SnapReceivePhase::Sync;
}

void sync(Context& context) {
  const auto done = context.member.edit_disk().fsync(kTmpPath);
  if (!done) return give_up(context, done.error());
  context.memory.snap_receive.phase = SnapReceivePhase::Rename;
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
void rename(Context& context) {
  SnapReceiveLane& lane = context.memory.snap_receive;
  disk::Disk& disk = context.member.edit_disk();
  const std::string path = received_db_path(being_received(lane).post->message.snapshot.index);
  const auto done = disk.exists(path) ? disk.remove(kTmpPath) : give_final_name(context, path);
  if (!done) return give_up(context, done.error());
  if (const auto error = failpoint_error(context, "snapDBDirSyncError")) {
    return give_up(context, {Errc::Io, *error});
  }
  lane.phase = SnapReceivePhase::Process;
}

void reply(Context& context) {
  SnapReceiveLane& lane = context.memory.snap_receive;
  const ReceivedSnapshot& received = being_received(lane);
  context.send(received.from, Channel::Calls,
               SnapshotReply{.transfer = received.post->transfer, .ok = lane.ok});
  lane.queue.drop_front(1);
  lane.ok = true;
  lane.phase = SnapReceivePhase::Write;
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

Readiness snap_receive_readiness(const ConstContext& context) {
  const SnapReceiveLane& lane = context.memory.snap_receive;
  /// Go on only if a snapshot was posted.
  if (lane.queue.empty()) return kBlocked;
  return lane.phase == SnapReceivePhase::Sync ? ready_at(lane.due) : kReady;
}

void run_snap_receive(Context& context) {
  SnapReceiveLane& lane = context.memory.snap_receive;
  switch (lane.phase) {
    case SnapReceivePhase::Write: return write(context);
    case SnapReceivePhase::Sync: return sync(context);
    case SnapReceivePhase::Rename: return rename(context);
    case SnapReceivePhase::Process:
      receive_raft(context, being_received(lane).from.no, being_received(lane).post->message);
      lane.phase = SnapReceivePhase::Reply;
      return;
    case SnapReceivePhase::Reply: return reply(context);
  }
}

}  // namespace orrery::server
