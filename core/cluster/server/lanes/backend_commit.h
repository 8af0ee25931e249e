// CommitFrame performs a backend commit, which writes the batch to the bbolt file; it is unrelated to a Raft commit.
// A frame is a subroutine with its own phases that several lanes can run. etcd commits in whichever goroutine unlocks
// a full batch, which is why a commit is a frame and not a lane. A lane keeps its open frames, at most two, in
// optionals.
//   from: etcd server/storage/backend/batch_tx.go (commit), server/etcdserver/cindex (OnPreCommitUnsafe); bbolt tx.go
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "backend/backend.h"
#include "base/field_reflection.h"
#include "server/lane.h"

namespace orrery::server {

// One commit of the backend, holding the batch tx lock from Hook to SyncMeta.
//   Hook        etcd's last word before a commit: consistent index and term join the batch; it is laid out in pages
//   WritePages  dirty pages to the file (cached)
//   SyncPages   fdatasync
//   WriteMeta   the meta page of this txid
//   SyncMeta    fdatasync; from here the commit counts
struct CommitFrame {
  enum class Phase : std::uint8_t { Hook, WritePages, SyncPages, WriteMeta, SyncMeta };
  Phase phase = Phase::Hook;
  backend::CommitPlan plan;
  Index consistent;  // the consistent index that this commit stores
  Nanos due;         // when the running fsync ends

  ORRERY_FIELDS(phase, plan, consistent, due);
  friend bool operator==(const CommitFrame&, const CommitFrame&) = default;
};
std::string_view to_text(CommitFrame::Phase phase);

Readiness readiness(const ConstContext& look, const CommitFrame& frame);
// One phase of the commit. True = done; the caller releases the batch tx lock.
bool run_frame(Context& context, CommitFrame& frame);
// The same for a lane that has no more use for the lock: when it is done, the frame is gone and the lock is free.
bool run_and_unlock(Context& context, std::optional<CommitFrame>& frame);
// Runs all phases of a commit without interruption.
void commit_at_once(Context& context);
// The first phase without the hook: what is pending is planned, and the consistent index stays as it was (etcd #14685).
void plan_commit(Context& context, CommitFrame& frame);
// Puts the consistent index into the open batch.
void save_consistent_index(Context& context);

}  // namespace orrery::server
