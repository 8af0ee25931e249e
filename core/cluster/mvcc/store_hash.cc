// Computes the checksum that kv_hash.h describes, and remembers those of the last few compactions.
//   from: etcd server/storage/mvcc/hash.go, kvstore.go (hashByRev)
#include <utility>

#include "base/condition_trace.h"
#include "base/hashes/crc32c.h"
#include "base/switches/bugs.h"
#include "mvcc/bugs.h"
#include "mvcc/store.h"

namespace orrery::mvcc {

Result<KeyValueHash> Store::hash_kv(const Backend& backend, std::int64_t revision) const {
  // differs: after a compaction at revision 0, etcd answers HashKV(0) with that compaction's hash; Orrery computes
  //   a new one.
  if (revision != 0) {
    for (const KeyValueHash& stored : hashes_) {
      /// True if a compaction has stored a hash for this revision.
      if (stored.revision == revision) return stored;
    }
  }
  /// Go on only if the revision is not compacted.
  if (revision > 0 && revision < compact_revision_) return fail(Errc::Compacted);
  /// Go on only if the store has reached the requested revision.
  if (revision > current_revision_) return fail(Errc::FutureRev);
  const std::int64_t at = revision == 0 ? current_revision_ : revision;

  const ConditionTrace untraced(nullptr);  // no single key explains the outcome
  KeepSet visible = index_.keep(at);
  /// Bug #22376: the hash overlooks a key that was deleted and created again in revision `at`.
  if (rules_.has_bug(Bug::CompactStopsAtGenerationEndingAtRev)) {
    visible = bug_overlook_recreated_keys(*this, at);
  }
  KeyValueHasher hasher(compact_revision_, at, std::move(visible));
  std::optional<Error> unreadable;
  const auto visit = [&](BytesView key, BytesView value) {
    const Result<BucketKey> row = decode_bucket_key(key);
    if (row) {
      hasher.write(*row, key, value);
    } else {
      unreadable = row.error();
    }
    return row.has_value();
  };
  backend.range(View::Read, backend::Bucket::Key, {}, BucketKeyBytes({at + 1, 0}), 0, visit);
  if (unreadable) return fail(*unreadable);
  return hasher.finish();
}

// The revisions ascend, except that a compaction can run again after a snapshot. Its new hash then replaces the old.
void Store::store_hash(const KeyValueHash& hash) {
  while (!hashes_.empty() && hashes_.back().revision >= hash.revision) {
    hashes_.truncate(hashes_.size() - 1);
  }
  hashes_.push_back(hash);
  if (hashes_.size() > kStoredHashes) hashes_.drop_front(hashes_.size() - kStoredHashes);
}

// ---- The checksum itself

KeyValueHasher::KeyValueHasher(std::int64_t compact_revision, std::int64_t revision, KeepSet keep)
    : crc_(crc32c(0, "key")),
      compact_revision_(compact_revision),
      revision_(revision),
      keep_(std::move(keep)) {}

void KeyValueHasher::write(const BucketKey& row, BytesView key, BytesView value) {
  const std::int64_t main = row.revision.main;
  if (main > revision_) return;
  // As in etcd, an empty keep set filters nothing, which keeps its hashes compatible with earlier releases.
  if (main <= compact_revision_ && !keep_.empty() && !keep_.contains(row.revision)) return;
  if (main == compact_revision_ && row.tombstone) return;
  crc_ = crc32c(crc32c(crc_, key), value);
}

KeyValueHash KeyValueHasher::finish() const {
  return {.hash = crc_, .compact_revision = compact_revision_, .revision = revision_};
}

}  // namespace orrery::mvcc
