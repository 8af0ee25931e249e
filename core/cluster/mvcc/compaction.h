// CompactionJob deletes old revisions from the backend in batches, like etcd's compaction goroutine. Deleting them all
// at once would block writes, so a crash can interrupt the job, and two markers in the backend record how far it got.
// 1. Store::schedule_compaction rejects further reads below the revision and writes `scheduledCompactRev`. The caller
//    commits the backend before the job starts. Otherwise a restart could serve revisions whose records are half
//    deleted.
// 2. compact_index compacts the key index and returns the records to keep.
// 3. compact_batch reads `limit` records and deletes those not kept; the caller commits and sleeps between batches. The
//    first short batch is the last, and writes `finishedCompactRev` in its own transaction.
// After a crash midway, restore finds scheduled > finished and creates the job again.
//   from: etcd server/storage/mvcc/kvstore_compaction.go (scheduleCompaction)
#pragma once

#include <cstddef>
#include <cstdint>

#include "base/field_reflection.h"
#include "mvcc/compaction_keep_set.h"
#include "mvcc/kv_hash.h"

namespace orrery::mvcc {

// units: records read, whether kept or not
inline constexpr std::size_t kCompactionBatchLimit = 1000;

struct CompactionJob {
  std::int64_t revision = 0;
  std::int64_t prev_revision = -1;  // the revision of the previous compaction
  bool stores_hash = false;  // the previous compaction finished, so this one sees every record
  bool index_done = false;   // the key index has been compacted
  KeepSet keep;              // the revisions that compacting the key index has kept
  Revision next;             // the first record of the next batch
  KeyValueHasher hasher;     // hashes every record that is read
  std::uint64_t rows_deleted = 0;  // so far

  ORRERY_FIELDS(revision, prev_revision, stores_hash, index_done, keep, next, hasher, rows_deleted);

  friend bool operator==(const CompactionJob&, const CompactionJob&) = default;
};

struct CompactionBatch {
  bool done = false;        // finishedCompactRev is written
  std::size_t scanned = 0;  // units: records
  std::size_t deleted = 0;

  ORRERY_FIELDS(done, scanned, deleted);
};

}  // namespace orrery::mvcc
