// The three stages of a compaction, which compaction.h explains.
//   from: etcd server/storage/mvcc/kvstore.go (Compact), kvstore_compaction.go (scheduleCompaction)
#include "base/assert.h"
#include "base/safety_rules.h"
#include "base/switches/bug_scope.h"
#include "base/switches/bugs.h"
#include "mvcc/compaction_meta.h"
#include "mvcc/store.h"

namespace orrery::mvcc {

// ---- 1. Move the compaction revision

// Nothing is deleted yet. Moving compact_revision_ is enough to make Store::range refuse all earlier revisions.
Result<CompactionJob> Store::schedule_compaction(Backend& backend, std::int64_t revision) {
  const bool previous_is_complete = is_compaction_finished(backend);
  // Going back would admit reads and watches whose records are gone.
  /// Go on only if the requested revision is above that of the last compaction.
  if (!by_rule(SafetyRule::CompactionMovesForward, revision > compact_revision_)) {
    return fail(Errc::Compacted);
  }
  // Compacting a future revision would make even the current one unreadable.
  /// Go on only if the store has reached the requested revision.
  if (revision > current_revision_) return fail(Errc::FutureRev);

  CompactionJob job;
  job.revision = revision;
  job.prev_revision = compact_revision_;
  // An interrupted compaction has deleted records that the other members still include in their checksums. Ours would
  // differ from theirs and raise a false alarm, so we do not keep it.
  job.stores_hash = previous_is_complete;
  /// Bug #15919: a resumed compaction at `revision` stores its hash as if it had seen every record.
  if (rules_.has_bug(Bug::StoreHashAfterInterruptedCompaction)) job.stores_hash = true;
  compact_revision_ = revision;
  write_meta_revision(backend, kScheduledCompactRev, revision);
  return job;
}

bool Store::is_compaction_finished(const Backend& backend) const {
  const auto scheduled = backend.find(View::Batch, backend::Bucket::Meta, kScheduledCompactRev);
  const auto finished = backend.find(View::Batch, backend::Bucket::Meta, kFinishedCompactRev);
  return scheduled == finished;
}

// ---- 2. Compact the index

void Store::compact_index(CompactionJob& job) {
  const switches::BugScope bugs(rules_.bugs);
  job.keep = index_.compact(job.revision);
  job.hasher = KeyValueHasher(job.prev_revision, job.revision, job.keep);
  job.index_done = true;
}

// ---- 3. Delete the records

// A batch knows nothing of keys or tombstones. It deletes every old record that the index did not ask it to keep.
CompactionBatch Store::compact_batch(Backend& backend, CompactionJob& job, std::size_t limit) {
  check(job.index_done, "the key index is compacted before the rows");
  check(limit > 0, "a batch has rows");
  std::vector<Bytes> garbage;  // we cannot erase records while we scan them
  const auto visit = [&](BytesView key, BytesView value) {
    const Result<BucketKey> bucket_key = decode_bucket_key(key);
    check(bucket_key.has_value(), "the bucket `key` holds revisions only");
    if (!job.keep.contains(bucket_key->revision)) garbage.emplace_back(key);
    job.hasher.write(*bucket_key, key, value);
    job.next = {bucket_key->revision.main, bucket_key->revision.sub + 1};
  };
  const BucketKeyBytes begin(job.next);
  const BucketKeyBytes end({job.revision + 1, 0});
  const std::size_t scanned =
      backend.range(View::Batch, backend::Bucket::Key, begin, end, limit, visit);
  for (const Bytes& key : garbage) backend.erase(backend::Bucket::Key, key);
  job.rows_deleted += garbage.size();

  // A short batch has run out of records. Its deletions and the note reach the disk together, in one commit.
  const bool done = scanned < limit;
  if (done) {
    write_meta_revision(backend, kFinishedCompactRev, job.revision);
    if (job.stores_hash) store_hash(job.hasher.finish());
  }
  return {.done = done, .scanned = scanned, .deleted = garbage.size()};
}

// ---- All three stages

// A whole compaction, without pauses. A member spreads the same calls over time, and commits the backend between them
// (server/maintenance/compact_lane.h).
Result<Store::Applied> Store::apply_compaction(Backend& backend,
                                               const rpc::CompactionRequest& request) {
  Result<CompactionJob> job = schedule_compaction(backend, request.revision);
  backend.end_tx();
  if (!job) return fail(job.error());
  compact_index(*job);
  for (bool done = false; !done;) {
    done = compact_batch(backend, *job).done;
    backend.end_tx();
  }
  rpc::CompactionResponse response;
  response.header.revision = current_revision_;
  return Applied{.response = response, .events = {}, .revision = current_revision_};
}

}  // namespace orrery::mvcc
