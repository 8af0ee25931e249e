// The compact lane deletes old revisions from the backend in batches, after a compaction request has been applied.
//
//   IndexPass -> Batch -> Commit -> Sleep
//                  ^                  |
//                  +------------------+
//
//   IndexPass  drop the old revisions from the key index, and remember those that stay
//   Batch      read a batch of records and delete those that do not stay; the last batch records that it has finished
//   Commit     commit the backend (backend_commit.h); after the last batch, only if it deleted something
//   Sleep      pause, so that the apply lane can take the batch tx lock
//
//   from: etcd server/storage/mvcc/kvstore_compaction.go (scheduleCompaction)
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "mvcc/compaction.h"
#include "server/lane.h"
#include "server/lanes/backend_commit.h"

namespace orrery::server {

struct CompactJob {
  std::int64_t revision = 0;
  std::uint64_t waiter = 0;  // the request that waits until the records are gone, or 0
  mvcc::CompactionJob job;

  ORRERY_FIELDS(revision, waiter, job);
  friend bool operator==(const CompactJob&, const CompactJob&) = default;
};

struct CompactLane {
  enum class Phase : std::uint8_t { IndexPass, Batch, Commit, Sleep };
  Phase phase = Phase::IndexPass;
  Sequence<CompactJob> jobs;  // the first one is running
  bool last_batch_done = false;
  Nanos due;
  std::optional<CommitFrame> commit;

  ORRERY_FIELDS(phase, jobs, last_batch_done, due, commit);
  friend bool operator==(const CompactLane&, const CompactLane&) = default;
};
std::string_view to_text(CompactLane::Phase phase);

Readiness compact_readiness(const ConstContext& context);
void run_compact(Context& context);

}  // namespace orrery::server
