// A compaction deletes the records that no read or watch can observe from some revision on. key_index.h says which
// those are. The difficulty here is that there may be millions, and that no write can run while we delete. So a
// compaction works in the background, in three stages:
//
//   1. schedule_compaction   refuse all reads below the revision, and note on disk that the compaction is scheduled
//   2. compact_index         compact each key's history, and collect the revisions that survive
//   3. compact_batch         read the next few records, and delete those that did not survive; repeat, with pauses
//                            for writes, and in the last batch note on disk that the compaction is finished
//
// Example: a was put at 2 and 4, and b was put at 3 and deleted at 5. We compact at 5, in batches of three records.
//
//                    records     index               scheduled   finished   a read at 3
//   before           2 3 4 5t    a: 2 4   b: 3 5t    none        none       finds a and b
//   1. schedule      2 3 4 5t    a: 2 4   b: 3 5t    5           none       is refused
//   2. the index     2 3 4 5t    a: 4     b: 5t      5           none       is refused
//   3. first batch   4 5t        a: 4     b: 5t      5           none       is refused
//      last batch    4 5t        a: 4     b: 5t      5           5          is refused
//
// The two notes (compaction_meta.h) make this safe against a crash. The first must be on disk before any record
// is deleted, or a restarted member would serve revisions of which half is gone. If a restart finds that the notes
// differ, it runs the whole compaction again, which does no harm to the part that was done.
//
//   from: etcd server/storage/mvcc/kvstore_compaction.go (scheduleCompaction)
#pragma once

#include <cstddef>
#include <cstdint>

#include "base/field_reflection.h"
#include "mvcc/kv_hash.h"
#include "mvcc/support/keep_set.h"

namespace orrery::mvcc {

// The number of records that a batch reads, whether it deletes them or not.
inline constexpr std::size_t kCompactionBatchLimit = 1000;

// What a compaction remembers from one stage or batch to the next.
//
// Since it reads all old records anyway, it also computes their checksum, which members compare to detect corruption.
// The fields prev_revision, stores_hash and hasher serve only that.
struct CompactionJob {
  std::int64_t revision = 0;
  std::int64_t prev_revision = -1;  // that of the previous compaction
  bool stores_hash = false;         // whether the checksum will be comparable with other members'
  bool index_done = false;          // whether stage 2 is over
  KeepSet keep;                     // the survivors that stage 2 found
  Revision next;                    // where the next batch begins
  KeyValueHasher hasher;
  std::uint64_t rows_deleted = 0;

  ORRERY_FIELDS(revision, prev_revision, stores_hash, index_done, keep, next, hasher, rows_deleted);
  friend bool operator==(const CompactionJob&, const CompactionJob&) = default;
};

// What one batch did.
struct CompactionBatch {
  bool done = false;        // it was the last
  std::size_t scanned = 0;  // the number of records that it read
  std::size_t deleted = 0;

  ORRERY_FIELDS(done, scanned, deleted);
};

}  // namespace orrery::mvcc
