// The compact lane is the goroutine that deletes old records, after a compaction request has been applied.
//
// Applying the request only moves the compaction revision, and queues a job (maintenance/apply_compaction.cc). The
// deleting is left to this lane, because it needs the batch tx lock, which every write needs too. Holding that lock for
// a million records would stop the member for seconds. So the lane works in batches, and lets writes through in
// between:
//
//   for each job:
//     IndexPass   compact the key index, which tells us the records to keep
//     repeat:
//       Batch     lock; read the next records, and delete those that are not to be kept
//       Commit    commit the backend; unlock
//       Sleep     pause for 10 ms
//     until a batch runs out of records
//     answer the client, if it asked to wait for the deletion (a physical compaction)
//
// The names on the left are the lane's phases. Other lanes run, and the member can crash, between any two of them.
// mvcc/compaction.h has an example, and says why a crash does no harm.
//
//   from: etcd server/storage/mvcc/kvstore_compaction.go (scheduleCompaction)
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "mvcc/compaction.h"
#include "server/simulator/lane.h"
#include "server/writes/backend_commit.h"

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
  Nanos due;  // when the sleep ends
  std::optional<CommitFrame> commit;

  ORRERY_FIELDS(phase, jobs, last_batch_done, due, commit);
  friend bool operator==(const CompactLane&, const CompactLane&) = default;
};
std::string_view to_text(CompactLane::Phase phase);

// Runs one phase, and returns the next.
CompactLane::Phase compact_loop(Context& context, CompactLane& lane);
Readiness compact_readiness(const ConstContext& context);

}  // namespace orrery::server
