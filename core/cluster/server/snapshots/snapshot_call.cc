// Handles Maintenance.Snapshot, which streams the backend file to a client.
// from: etcd server/etcdserver/api/v3rpc/maintenance.go (Snapshot), storage/backend/backend.go (Snapshot)
#include <algorithm>
#include <array>

#include "base/hashes/sha.h"
#include "server/calls/handler_parts.h"

namespace orrery::server {
namespace {

constexpr std::uint64_t kBlocksPerMessage = 8;  // 32 KiB

BytesView bytes_of(const Blob& block) {
  static constexpr std::array<char, disk::kBlockBytes> kZeros{};
  return block.empty() ? BytesView(kZeros.data(), kZeros.size()) : block.view();
}

Blob sha256_of(const Sequence<Blob>& blocks) {
  Sha256 out;
  for (const Blob& block : blocks) out.add(bytes_of(block));
  return Blob(out.result());
}

rpc::SnapshotResponse message(const Context& context) {
  rpc::SnapshotResponse out;
  if (context.release_does(Change::SnapshotHasVersion)) {
    out.version = cluster_version_of(context.member.plan().version);
  }
  return out;
}

}  // namespace

Readiness snapshot_commit_readiness(const ConstContext& context, const MaintenanceCall& call) {
  if (call.snapshot) return readiness(context, *call.snapshot->commit);
  return ready_if(batch_tx_is_free(context));
}

MaintenancePhase snapshot_commit(Context& context, std::uint64_t no, MaintenanceCall& call) {
  if (!call.snapshot) {
    std::erase(context.memory.waiting_for_batch_tx, no);
    acquire(context.memory.batch_tx, LaneKind::Handler);
    call.snapshot = SnapshotStream{};
    call.snapshot->commit = CommitFrame{};
  }
  if (!run_and_unlock(context, call.snapshot->commit)) return MaintenancePhase::SnapshotCommit;
  call.snapshot->blocks = context.memory.backend.blocks();
  return MaintenancePhase::SnapshotSend;
}

MaintenancePhase snapshot_send(Context& context, HandlerLane& handler, SnapshotStream& stream) {
  rpc::SnapshotResponse out = message(context);
  if (stream.sent == stream.blocks.size()) {
    out.blob = sha256_of(stream.blocks);
    if (context.has_correction(Correction::DefragWaitsForSnapshots))
      touch_defragmentations(context);
    return answer(handler, rpc::MaintenanceResponse(out));
  }
  const std::uint64_t end =
      std::min<std::uint64_t>(stream.blocks.size(), stream.sent + kBlocksPerMessage);
  Bytes bytes;
  for (; stream.sent < end; ++stream.sent) bytes += bytes_of(stream.blocks[stream.sent]);
  out.blob = Blob(bytes);
  out.remaining_bytes = (stream.blocks.size() - stream.sent) * disk::kBlockBytes;
  context.send(handler.client, Channel::Calls,
               SnapshotChunk{.call = handler.call, .response = std::move(out)});
  return MaintenancePhase::SnapshotSend;
}

}  // namespace orrery::server
