// Implements the three phases of compaction, which compaction.h describes.
//   from: etcd server/storage/mvcc/kvstore.go (Compact), kvstore_compaction.go (scheduleCompaction)
#include "base/assert.h"
#include "base/safety_rules.h"
#include "base/switches/bugs.h"
#include "base/text.h"
#include "mvcc/compaction_meta.h"
#include "mvcc/store.h"

namespace orrery::mvcc {

bool Store::is_compaction_finished(const Backend& backend) const {
  const auto scheduled = backend.find(View::Batch, backend::Bucket::Meta, kScheduledCompactRev);
  const auto finished = backend.find(View::Batch, backend::Bucket::Meta, kFinishedCompactRev);
  return scheduled == finished;
}

Result<CompactionJob> Store::schedule_compaction(Backend& backend, std::int64_t revision) {
  const bool previous_is_complete = is_compaction_finished(backend);
  // A lower compaction revision would admit reads and watches whose records are gone (etcd's updateCompactRev).
  /// Go on only if the requested revision is above that of the last compaction.
  if (!by_rule(SafetyRule::CompactionMovesForward, revision > compact_revision_)) {
    return fail(Errc::Compacted);
  }
  // Compacting a future revision would make even the current revision unreadable.
  /// Go on only if the store has reached the requested revision.
  if (revision > current_revision_) {
    return fail(Errc::FutureRev);
  }
  CompactionJob job;
  job.revision = revision;
  job.prev_revision = compact_revision_;
  job.stores_hash = previous_is_complete;
  /// Bug #15919: a resumed compaction stores its hash as if it had seen every record. Shows `revision`.
  if (rules_.has_bug(Bug::StoreHashAfterInterruptedCompaction)) job.stores_hash = true;
  compact_revision_ = revision;
  write_meta_revision(backend, kScheduledCompactRev, revision);
  return job;
}

void Store::compact_index(CompactionJob& job) {
  Rules rules = rules_;
  // A watch may start at the compaction revision, and would miss a deletion at exactly that revision (etcd #18089).
  if (!follows(SafetyRule::KeepTombstone)) rules.bugs.add(Bug::CompactDropsTombstoneAtRev);
  job.keep = index_.compact(job.revision, rules);
  job.hasher = KeyValueHasher(job.prev_revision, job.revision, job.keep);
  job.index_done = true;
}

CompactionBatch Store::compact_batch(Backend& backend, CompactionJob& job, std::size_t limit) {
  check(job.index_done, "the key index is compacted before the rows");
  check(limit > 0, "a batch has rows");
  std::vector<Bytes> garbage;  // records cannot be erased during the scan
  CompactionBatch batch;
  const auto visit = [&](BytesView key, BytesView value) {
    const Result<BucketKey> row = decode_bucket_key(key);
    check(row.has_value(), "the bucket `key` holds revisions only");
    if (!job.keep.contains(row->revision)) garbage.emplace_back(key);
    job.hasher.write(*row, key, value);
    job.next = {row->revision.main, row->revision.sub + 1};
  };
  batch.scanned = backend.range(View::Batch, backend::Bucket::Key, BucketKeyBytes(job.next),
                                BucketKeyBytes({job.revision + 1, 0}), limit, visit);
  for (const Bytes& key : garbage) backend.erase(backend::Bucket::Key, key);
  batch.deleted = garbage.size();
  job.rows_deleted += batch.deleted;
  batch.done = batch.scanned < limit;
  if (!batch.done) return batch;
  write_meta_revision(backend, kFinishedCompactRev, job.revision);
  if (job.stores_hash) store_hash(job.hasher.finish());
  return batch;
}

}  // namespace orrery::mvcc
