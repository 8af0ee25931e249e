// Rebuilds the store's in-memory state by scanning the backend's records in revision order.
#include "mvcc/store.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/switches/bugs.h"
#include "base/text.h"
#include "mvcc/compaction_meta.h"
#include "mvcc/restore_index.h"
#include "mvcc/restore_key_table.h"
#include "proto/codec.h"
#include "proto/mvccpb.h"

namespace orrery::mvcc {
namespace {

using mvccpb::KeyValueView;

// The index as rebuilt from the records read so far.
struct Rebuilt {
  RestoredKeys keys;
  std::int64_t last_revision = 1;
};

Result<Rebuilt> read_rows(const Backend& backend, const Rules& rules) {
  Rebuilt rebuilt;
  std::optional<Error> unreadable;
  const auto visit = [&](BytesView key, BytesView value) {
    const Result<BucketKey> row = decode_bucket_key(key);
    const auto kv = mvccpb::decode<KeyValueView>(value);
    if (row && kv) {
      RestoredKey& met = rebuilt.keys.find_or_add(kv->key);
      add_row(met.index, *row, *kv, rules);
      met.lease = row->tombstone ? LeaseId() : kv->lease;
      rebuilt.last_revision = row->revision.main;
      return true;
    }
    const Error& error = row ? kv.error() : row.error();
    unreadable = Error{Errc::Corrupt, text("cannot read the record {} of the key bucket: {}",
                                           hex(key), error.detail)};
    return false;
  };
  backend.range(View::Read, backend::Bucket::Key, BucketKeyBytes({1, 0}), {}, 0, visit);
  if (unreadable) return fail(*unreadable);
  return rebuilt;
}

}  // namespace

Result<Store::Restored> Store::restore(Backend& backend) {
  const auto finished = read_meta_revision(backend, kFinishedCompactRev);
  const auto scheduled = read_meta_revision(backend, kScheduledCompactRev);
  if (!finished) return fail(finished.error());
  if (!scheduled) return fail(scheduled.error());
  Result<Rebuilt> rebuilt = read_rows(backend, rules_);
  if (!rebuilt) return fail(rebuilt.error());

  Restored out;
  std::vector<TreeIndex::Map::value_type> keys;
  keys.reserve(rebuilt->keys.size());
  for (RestoredKey& met : std::move(rebuilt->keys).sorted()) {
    if (met.index.generations().empty()) continue;
    if (met.lease != LeaseId()) out.leases.emplace_back(met.key, met.lease);
    keys.emplace_back(std::move(met.key), std::move(met.index));
  }
  index_ = TreeIndex::from_sorted(std::move(keys));
  compact_revision_ = finished->value_or(-1);
  const std::int64_t ordered = scheduled->value_or(0);  // 0 = none, as in etcd
  // Compaction may have removed the newest records. A revision taken from the records alone would then fall, and this
  // member would reuse revisions that the others have passed (etcd #17780).
  current_revision_ = std::max({rebuilt->last_revision, compact_revision_, ordered});
  /// Bug: TODO. Shows `rebuilt->last_revision`, `ordered`.
  if (rules_.has_bug(Bug::RestoreIgnoresScheduledCompact)) {
    current_revision_ = std::max(rebuilt->last_revision, compact_revision_);
  }
  /// Go on only if a compaction was scheduled but did not finish.
  if (ordered == 0 || ordered <= compact_revision_) {
    return out;
  }
  // This raises the compaction revision from the finished one to the scheduled one at once.
  Result<CompactionJob> job = schedule_compaction(backend, ordered);
  if (job) {
    out.resume = *std::move(job);
  } else {
    out.warning = text("compaction encountered error: {}", job.error().detail);
  }
  return out;
}

}  // namespace orrery::mvcc
