#include "server/maintenance/backend_defrag.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/text.h"
#include "server/context.h"
#include "server/simulator/failpoints.h"
#include "server/startup/recover.h"

namespace orrery::server {
namespace {

using DefragPhase = DefragFrame::Phase;

constexpr std::string_view kNewFilePath = "member/snap/db.tmp.1";

Result<void> write(Context& context, const backend::PageWrite& page) {
  return context.member.edit_disk().write_block(kNewFilePath, page.page.value(), page.bytes);
}

// The new file begins as every bbolt file does, with two meta pages.
Result<backend::Backend> new_file(Context& context) {
  /// Bug #11613: the file of an interrupted defragmentation is reused, with records that may have been deleted since.
  if (context.has_bug(Bug::DefragReusesTmpFile) && context.member.disk().exists(kNewFilePath)) {
    return open_backend(context.effects, context.member.disk(), kNewFilePath);
  }
  if (auto error = failpoint_error(context, "defragOpenFileError")) {
    return fail(Errc::Io, std::move(*error));
  }
  auto done = context.member.edit_disk().create(kNewFilePath);
  std::uint64_t number = 0;
  for (const Blob& page : backend::Backend::initial_pages()) {
    if (done) done = write(context, {.page = backend::PageId(number++), .bytes = page});
  }
  if (!done) return fail(done.error());
  return backend::Backend::empty_for_defrag();
}

Result<void> begin_copy(Context& context, DefragFrame& frame) {
  auto target = new_file(context);
  if (!target) return fail(target.error());
  auto work = backend::Defrag::begin(context.memory.backend, std::move(*target));
  must(context, work, "defragment");
  frame.work = std::move(*work);
  frame.phase = DefragPhase::Copy;
  return {};
}

Result<void> copy(Context& context, DefragFrame& frame) {
  if (auto error = failpoint_error(context, "defragdbFail")) {
    return fail(Errc::Io, std::move(*error));
  }
  frame.work.copy_chunk(context.memory.backend);
  backend::Backend& target = frame.work.target();
  target.end_tx();
  const backend::CommitPlan plan = target.begin_commit();
  for (const backend::PageWrite& page : plan.data) {
    if (auto done = write(context, page); !done) return done;
  }
  if (auto done = write(context, plan.meta); !done) return done;
  target.finish_commit();
  if (!frame.work.done()) return {};
  frame.due = context.when_synced();
  frame.phase = DefragPhase::Sync;
  return {};
}

Result<void> commit(Context& context, DefragFrame& frame) {
  if (!frame.commit) {
    frame.commit = CommitFrame{};
    /// Bug #14685: the keys reach the file, but the consistent index of their entries does not.
    if (context.has_bug(Bug::DefragCommitSkipsHook)) {
      plan_commit(context, *frame.commit);
      return {};
    }
  }
  if (!run_frame(context, *frame.commit)) return {};
  frame.commit.reset();
  return begin_copy(context, frame);
}

// The backend's transactions were closed for the copy, so they must be opened again when it fails.
void abandon_defragmentation(Context& context, const Error& error) {
  disk::Disk& disk = context.member.edit_disk();
  (void)disk.remove(kNewFilePath);  // it may not have been created
  disk.sync_dir(kSnapDir);          // frees its space
  context.note("failed to defragment: {}", error.detail);
  /// Bug #18842: the backend is left without a transaction.
  if (context.has_bug(Bug::DefragFailureLeavesNilTx)) {
    context.member.edit_faults().backend_tx_is_nil = true;
  }
  release_batch_tx(context);
}

void rename(Context& context, DefragFrame& frame) {
  disk::Disk& disk = context.member.edit_disk();
  // Until the directory is synced, a power failure can bring back the old file, without any later write.
  /// Bug: the directory is not synced after the rename.
  if (context.has_bug(Bug::DefragRenameSkipsDirSync)) {
    must(context, disk.rename_unordered(kNewFilePath, kDbPath), "defragment: rename");
  } else {
    must(context, disk.rename(kNewFilePath, kDbPath), "defragment: rename");
    disk.sync_dir(kSnapDir);
  }
  context.memory.backend = frame.work.take_target();
  release_batch_tx(context);
}

// A snapshot is a read transaction that lasts until its client has the whole file.
bool no_snapshot_is_open(const ConstContext& context) {
  if (!context.has_correction(Correction::DefragWaitsForSnapshots)) return true;
  const auto sends_snapshot = [](const auto& one) {
    return phase_of(one.second) == CallPhase::SnapshotSend;
  };
  /// True if no client is downloading a snapshot.
  return std::ranges::none_of(context.memory.handlers, sends_snapshot);
}

}  // namespace

std::string_view to_text(DefragFrame::Phase phase) {
  switch (phase) {
    case DefragPhase::Lock: return "lock";
    case DefragPhase::Commit: return "commit";
    case DefragPhase::Copy: return "copy";
    case DefragPhase::Sync: return "sync";
    case DefragPhase::Rename: return "rename";
  }
  return "";
}

Readiness readiness(const ConstContext& context, const DefragFrame& frame) {
  switch (frame.phase) {
    case DefragPhase::Lock: return ready_if(batch_tx_is_free(context));
    case DefragPhase::Commit: return frame.commit ? readiness(context, *frame.commit) : kReady;
    case DefragPhase::Sync: return ready_at(frame.due);
    case DefragPhase::Copy: return kReady;
    // An open read maps the old file, so bbolt's Close waits for it.
    case DefragPhase::Rename:
      return ready_if(store_lock_is_free(context) && no_snapshot_is_open(context));
  }
  return kBlocked;
}

Result<bool> run_frame(Context& context, DefragFrame& frame) {
  Result<void> done;
  switch (frame.phase) {
    case DefragPhase::Lock:
      acquire(context.memory.batch_tx, LaneKind::Handler);
      frame.phase = DefragPhase::Commit;
      break;
    case DefragPhase::Commit: done = commit(context, frame); break;
    case DefragPhase::Copy: done = copy(context, frame); break;
    case DefragPhase::Sync:
      done = context.member.edit_disk().fsync(kNewFilePath);
      frame.phase = DefragPhase::Rename;
      break;
    case DefragPhase::Rename: rename(context, frame); return true;
  }
  if (done) return false;
  abandon_defragmentation(context, done.error());
  return fail(Errc::Unmapped, done.error().detail);
}

void touch_defragmentations(Context& context) {
  for (const auto& [no, handler] : context.memory.handlers) {
    if (defrag_of(handler) != nullptr) context.touch_handler(no);
  }
}

}  // namespace orrery::server
