// Bug: keeps the lone tombstone, but as a put, which revives the key.
#include <tuple>

#include "mvcc/restore_index.h"

namespace orrery::mvcc {

void add_row(KeyIndex& index, const BucketKey& row, const mvccpb::KeyValueView& kv) {
  /// True if an earlier record of this key was already restored. This one has the revision `row.revision.main`.
  if (!index.generations().empty()) {
    if (!row.tombstone) return index.put(row.revision);
    std::ignore = index.tombstone(row.revision);
  } else if (row.tombstone) {
    index.restore({kv.create_revision, 0}, row.revision, kv.version);
  } else {
    index.restore({kv.create_revision, 0}, row.revision, kv.version);
  }
}

}  // namespace orrery::mvcc
