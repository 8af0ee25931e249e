#include "server/writes/backend_commit.h"

#include "base/assert.h"
#include "base/big_endian.h"
#include "datadir/member_identity.h"
#include "server/context.h"
#include "server/reads/held_read.h"

namespace orrery::server {
namespace {

using CommitPhase = CommitFrame::Phase;

// From etcd 3.6 on, the file says which release can read it. A downgrade removes that record, which 3.5 does not know.
// from: etcd server/etcdserver/version/monitor.go (UpdateStorageVersionIfNeeded)
void store_version(Context& context) {
  constexpr std::string_view kKey = "storageVersion";
  backend::Backend& backend = context.memory.backend;
  const std::string& version = context.memory.membership.version();
  if (version.empty()) return;
  const auto stored = backend.get(backend::View::Batch, backend::Bucket::Meta, kKey);
  if (!is_older(version, "3.6.0")) {
    if (!stored || stored->view() != version)
      backend.put(backend::Bucket::Meta, kKey, Blob(version));
    return;
  }
  if (context.release_does(Change::DowngradeErasesStorageVersion) && stored)
    backend.erase(backend::Bucket::Meta, kKey);
}

// From etcd 3.5 on, this hook puts the consistent index into every commit, so that the index and the data never reach
// the disk without each other.
void pre_commit_hook(Context& context) {
  VolatileState& memory = context.memory;
  if (memory.consistent <= memory.consistent_in_tx) return;
  save_consistent_index(context);
  memory.backend.put(backend::Bucket::Meta, "term",
                     Blob(big_endian(memory.consistent_term.value())));
  if (!memory.conf_state.voters.empty()) {
    memory.backend.put(backend::Bucket::Meta, "confState",
                       Blob(datadir::to_json(memory.conf_state)));
  }
  if (context.release_does(Change::WritesStorageVersion)) store_version(context);
}

}  // namespace

// -- One commit

void plan_commit(Context& context, CommitFrame& frame) {
  context.memory.backend.end_tx();
  frame.plan = context.memory.backend.begin_commit();
  frame.consistent = context.memory.consistent_in_tx;
  frame.phase = CommitPhase::WritePages;
}

// Read `return false` as "and then": the calling lane comes back in a later step, for the phase left in the frame.
bool run_frame(Context& context, CommitFrame& frame) {
  disk::Disk& disk = context.member.edit_disk();
  switch (frame.phase) {
    case CommitPhase::Hook:
      if (context.release_does(Change::CommitHookSavesIndex)) pre_commit_hook(context);
      plan_commit(context, frame);  // to WritePages
      return false;

    case CommitPhase::WritePages:
      for (const backend::PageWrite& page : frame.plan.data) {
        must(context, disk.write_block(kDbPath, page.page.value(), page.bytes),
             "cannot commit tx: write page");
      }
      show_pages_to_held_reads(context, frame.plan);
      frame.due = context.when_synced();
      frame.phase = CommitPhase::SyncPages;
      return false;

    // A disk may reorder writes. Without this fsync, a crash could leave a meta page that points at garbage.
    case CommitPhase::SyncPages:  // waits for the disk
      must(context, disk.fsync(kDbPath), "cannot commit tx: sync pages");
      frame.phase = CommitPhase::WriteMeta;
      return false;

    case CommitPhase::WriteMeta:
      must(context, disk.write_block(kDbPath, frame.plan.meta.page.value(), frame.plan.meta.bytes),
           "cannot commit tx: write meta");
      frame.due = context.when_synced();
      frame.phase = CommitPhase::SyncMeta;
      return false;

    case CommitPhase::SyncMeta:  // waits for the disk
      must(context, disk.fsync(kDbPath), "cannot commit tx: sync meta");
      context.memory.backend.finish_commit();
      context.memory.consistent_on_disk = frame.consistent;
      return true;
  }
  return true;
}

Readiness readiness(const ConstContext& /*context*/, const CommitFrame& frame) {
  const bool syncing =
      frame.phase == CommitPhase::SyncPages || frame.phase == CommitPhase::SyncMeta;
  return syncing ? ready_at(frame.due) : kReady;
}

bool run_and_unlock(Context& context, std::optional<CommitFrame>& frame) {
  check(frame.has_value(), "the commit phase has its frame");
  if (!run_frame(context, *frame)) return false;
  frame.reset();
  release_batch_tx(context);
  return true;
}

void commit_at_once(Context& context) {
  CommitFrame frame;
  while (!run_frame(context, frame)) {
  }
}

// -- The commit lane

void commit_loop(Context& context) {
  CommitLane& lane = context.memory.commit;
  if (!lane.commit) {
    acquire(context.memory.batch_tx, LaneKind::Commit);
    lane.commit = CommitFrame{};
  }
  if (!run_and_unlock(context, lane.commit)) return;
  lane.next = next_tick_after(context.now(), context.settings().store.commit_interval);
}

// A tick with nothing to commit has no effect, so it is not simulated.
Readiness commit_readiness(const ConstContext& context) {
  const CommitLane& lane = context.memory.commit;
  if (lane.commit) return readiness(context, *lane.commit);
  const auto pending = context.memory.backend.pending();
  /// Go on only if changes are pending in the batch.
  if (pending == 0) return kBlocked;
  return batch_tx_is_free(context) ? ready_at(lane.next) : kBlocked;
}

}  // namespace orrery::server
