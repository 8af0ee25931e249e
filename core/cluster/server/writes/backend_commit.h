// A backend commit writes the batch of applied changes to the bbolt file. It has nothing to do with a Raft commit, and
// a put is normally answered before it, since the WAL has already made the put durable. The commit only lets a restart
// skip those entries, and in the end lets the log be cut.
//
// A crash must leave the file with the whole batch or with none of it. So bbolt never overwrites a page of the current
// tree. It writes the changed pages elsewhere, and then switches trees with a single write, that of the meta page:
//
//   Hook        add the consistent index to the batch, and lay the batch out in free pages
//   WritePages  write those pages to the file
//   SyncPages   fsync; a crash up to here leaves the old tree, untouched
//   WriteMeta   write the meta page, which points at the new tree
//   SyncMeta    fsync; the commit is now durable
//
// The commit lane does this every 100 ms. But etcd also commits in whichever goroutine has filled the batch, so these
// phases are a frame: a subroutine that any lane can run, one phase at a time. That lane holds the batch tx lock
// throughout, and new reads wait too (simulator/locks.h).
//
//   also in: simulator/lane.cc
//   from: etcd server/storage/backend/backend.go (run), batch_tx.go (commit), server/etcdserver/cindex
//         (OnPreCommitUnsafe); bbolt tx.go
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "backend/backend.h"
#include "base/field_reflection.h"
#include "server/simulator/lane.h"

namespace orrery::server {

struct CommitFrame {
  enum class Phase : std::uint8_t { Hook, WritePages, SyncPages, WriteMeta, SyncMeta };
  Phase phase = Phase::Hook;
  backend::CommitPlan plan;  // the pages to write
  Index consistent;          // the consistent index that this commit stores
  Nanos due;                 // when the running fsync ends

  ORRERY_FIELDS(phase, plan, consistent, due);
  friend bool operator==(const CommitFrame&, const CommitFrame&) = default;
};
std::string_view to_text(CommitFrame::Phase phase);

// A commit is a subroutine that several lanes call, and the frame holds its place. So unlike a lane's main function,
// this one stores its next phase itself, and tells the caller only whether it has finished.
// Runs one phase. Returns true after the last, and the caller must then release the batch tx lock.
bool run_frame(Context& context, CommitFrame& frame);
Readiness readiness(const ConstContext& context, const CommitFrame& frame);
// Like run_frame, but after the last phase it also clears the frame and releases the lock.
bool run_and_unlock(Context& context, std::optional<CommitFrame>& frame);
// Runs all phases of a commit without interruption.
void commit_at_once(Context& context);
// Lays the batch out in pages. This is the Hook phase without saving the consistent index.
void plan_commit(Context& context, CommitFrame& frame);

// The lane that commits on a timer.
struct CommitLane {
  Nanos next;  // the timer's next tick
  std::optional<CommitFrame> commit;

  ORRERY_FIELDS(next, commit);
  friend bool operator==(const CommitLane&, const CommitLane&) = default;
};

void commit_loop(Context& context);
Readiness commit_readiness(const ConstContext& context);

}  // namespace orrery::server
