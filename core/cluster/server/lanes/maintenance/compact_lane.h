// The compact lane deletes old revisions from the backend in batches, after a compaction request has been applied.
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
  std::uint64_t waiter = 0;  // the request that waits until the rows are gone; 0 = none
  mvcc::CompactionJob job;

  ORRERY_FIELDS(revision, waiter, job);
  friend bool operator==(const CompactJob&, const CompactJob&) = default;
};

// The phases, in their order.
//   IndexPass  the key index drops what the compaction covers; what it keeps is the keep set
//   Batch      at most compaction_batch rows: delete what is not kept; the last batch writes the finished revision
//   Commit     (frame) forced after each batch but the last
//   Sleep      the batch interval
struct CompactLane {
  enum class Phase : std::uint8_t { IndexPass, Batch, Commit, Sleep };
  Phase phase = Phase::IndexPass;
  Sequence<CompactJob> jobs;  // the front is being done
  bool last_batch_done = false;
  Nanos due;
  std::optional<CommitFrame> commit;

  ORRERY_FIELDS(phase, jobs, last_batch_done, due, commit);
  friend bool operator==(const CompactLane&, const CompactLane&) = default;
};
std::string_view to_text(CompactLane::Phase phase);

Readiness compact_readiness(const ConstContext& look);
void run_compact(Context& context);

}  // namespace orrery::server
