// Rebuilds the index from the records. restore_index.h explains why a key's first record is special.
#include "mvcc/restore_index.h"

#include <tuple>
#include <utility>

#include "base/switches/bug_scope.h"
#include "base/switches/bugs.h"
#include "base/text.h"
#include "mvcc/store.h"
#include "mvcc/support/restore_key_table.h"
#include "proto/codec.h"

namespace orrery::mvcc {

void add_row(KeyIndex& index, const BucketKey& row, const mvccpb::KeyValueView& kv) {
  /// True if an earlier record of this key was already restored. Records are read in the order of `row.revision.main`.
  if (!index.generations().empty()) {
    if (!row.tombstone) return index.put(row.revision);
    // This fails only if the key is already deleted, and then there is nothing to do.
    std::ignore = index.tombstone(row.revision);
  } else if (row.tombstone) {
    /// Bug #19179: a tombstone that is the only record of its key is left out. The index then knows neither `kv.key`
    /// nor `row.revision.main`.
    if (has_bug(Bug::MvccRestoreIgnoresLoneTombstone)) return;
    // A compaction has removed all the key's puts. We must list its tombstone all the same, or a compaction that
    // resumes would delete that too, and a watch from its revision would miss the deletion.
    index.restore_tombstone(row.revision);
  } else {
    // Earlier puts may have been compacted, so we take the create revision and the version from the record.
    index.restore({kv.create_revision, 0}, row.revision, kv.version);
  }
}

// Replaces the index, and lists the keys that have leases in `restored`. Returns the main revision of the last record.
Result<std::int64_t> Store::rebuild_index(const Backend& backend, Restored& restored) {
  const switches::BugScope bugs(rules_.bugs);
  RestoredKeys keys;  // a hash table, which is quicker to fill than the tree
  std::int64_t revision = 1;
  auto record = backend.seek(View::Read, backend::Bucket::Key, BucketKeyBytes({1, 0}));
  for (; record.valid(); record.next()) {
    const Result<BucketKey> bucket_key = decode_bucket_key(record.key());
    const auto kv = mvccpb::decode<mvccpb::KeyValueView>(record.value());
    if (!bucket_key || !kv) {
      return fail(Errc::Corrupt,
                  text("cannot read the record {} of the key bucket: {}", hex(record.key()),
                       (bucket_key ? kv.error() : bucket_key.error()).detail));
    }
    revision = bucket_key->revision.main;
    RestoredKey& entry = keys.find_or_add(kv->key);
    entry.lease = bucket_key->tombstone ? LeaseId() : kv->lease;
    add_row(entry.index, *bucket_key, *kv);
  }

  std::vector<TreeIndex::Map::value_type> sorted;
  sorted.reserve(keys.size());
  for (RestoredKey& entry : std::move(keys).sorted()) {
    if (entry.index.generations().empty()) continue;  // only with bug #19179
    if (entry.lease != LeaseId()) restored.leases.emplace_back(entry.key, entry.lease);
    sorted.emplace_back(std::move(entry.key), std::move(entry.index));
  }
  index_ = TreeIndex::from_sorted(std::move(sorted));
  return revision;
}

}  // namespace orrery::mvcc
