// Bug: starts every key at version 1, and forgets the puts that were compacted.
#include <tuple>

#include "mvcc/restore_index.h"

namespace orrery::mvcc {

void add_row(KeyIndex& index, const BucketKey& row, const mvccpb::KeyValueView& kv) {
  /// True if an earlier record of this key was already restored. This one has the revision `row.revision.main`.
  if (!index.generations().empty()) {
    if (!row.tombstone) return index.put(row.revision);
    std::ignore = index.tombstone(row.revision);
  } else if (row.tombstone) {
    index.restore_tombstone(row.revision);
  } else {
    index.put(row.revision);
  }
}

}  // namespace orrery::mvcc
