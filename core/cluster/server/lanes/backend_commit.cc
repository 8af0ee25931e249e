#include "server/lanes/backend_commit.h"

#include "base/assert.h"
#include "base/big_endian.h"
#include "base/text.h"
#include "datadir/member_identity.h"
#include "server/context.h"
#include "server/lanes/handler/serve_read.h"

namespace orrery::server {

namespace {

using CommitPhase = CommitFrame::Phase;

void pre_commit_hook(Context& context);
void write_pages(Context& context, const CommitFrame& frame);
void store_version(Context& context);

}  // namespace

bool run_frame(Context& context, CommitFrame& frame) {
  disk::Disk& disk = context.member.edit_disk();
  const Nanos synced = context.when_synced();
  switch (frame.phase) {
    case CommitPhase::Hook:
      if (context.release_does(Change::CommitHookSavesIndex)) pre_commit_hook(context);
      plan_commit(context, frame);
      return false;
    case CommitPhase::WritePages:
      write_pages(context, frame);
      frame.due = synced;
      frame.phase = CommitPhase::SyncPages;
      return false;
    case CommitPhase::SyncPages:
      // The meta page points at the new pages, so they must be durable first. Until the meta page is written, a crash
      // leaves the previous tree intact.
      must(context, disk.fsync(kDbPath), "cannot commit tx: sync pages");
      frame.phase = CommitPhase::WriteMeta;
      return false;
    case CommitPhase::WriteMeta:
      must(context, disk.write_block(kDbPath, frame.plan.meta.page.value(), frame.plan.meta.bytes),
           "cannot commit tx: write meta");
      frame.due = synced;
      frame.phase = CommitPhase::SyncMeta;
      return false;
    case CommitPhase::SyncMeta:
      must(context, disk.fsync(kDbPath), "cannot commit tx: sync meta");
      context.memory.backend.finish_commit();
      context.memory.consistent_on_disk = frame.consistent;
      return true;
  }
  return true;
}

void plan_commit(Context& context, CommitFrame& frame) {
  context.memory.backend.end_tx();
  frame.plan = context.memory.backend.begin_commit();
  frame.consistent = context.memory.consistent_in_tx;
  frame.phase = CommitPhase::WritePages;
}

namespace {

// From etcd 3.5 on, this hook puts the consistent index in every commit, so that the index and the data never reach the
// disk without each other. In 3.4, each transaction that writes keys or auth data saves the index itself.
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

void write_pages(Context& context, const CommitFrame& frame) {
  disk::Disk& disk = context.member.edit_disk();
  for (const backend::PageWrite& page : frame.plan.data) {
    must(context, disk.write_block(kDbPath, page.page.value(), page.bytes),
         "cannot commit tx: write page");
  }
  show_pages_to_held_reads(context, frame.plan);
}

// from: etcd server/etcdserver/version/monitor.go (UpdateStorageVersionIfNeeded)
void store_version(Context& context) {
  constexpr std::string_view kKey = "storageVersion";
  VolatileState& memory = context.memory;
  const std::string& version = memory.membership.version();
  if (version.empty()) return;
  const auto stored = memory.backend.get(backend::View::Batch, backend::Bucket::Meta, kKey);
  if (is_older(version, "3.6.0")) {
    // etcd 3.5 has no such record, so a downgrade removes it.
    if (context.release_does(Change::DowngradeErasesStorageVersion) && stored) {
      memory.backend.erase(backend::Bucket::Meta, kKey);
    }
    return;
  }
  if (stored && stored->view() == version) return;
  memory.backend.put(backend::Bucket::Meta, kKey, Blob(version));
}

}  // namespace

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

Readiness readiness(const ConstContext& /*context*/, const CommitFrame& frame) {
  const bool syncing =
      frame.phase == CommitPhase::SyncPages || frame.phase == CommitPhase::SyncMeta;
  return syncing ? ready_at(frame.due) : kReady;
}

std::string_view to_text(CommitFrame::Phase phase) {
  switch (phase) {
    case CommitPhase::Hook: return "hook";
    case CommitPhase::WritePages: return "write-pages";
    case CommitPhase::SyncPages: return "sync-pages";
    case CommitPhase::WriteMeta: return "write-meta";
    case CommitPhase::SyncMeta: return "sync-meta";
  }
  return "";
}

}  // namespace orrery::server
