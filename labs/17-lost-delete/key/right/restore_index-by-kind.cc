// Another design: decides by the kind of record first.
#include <tuple>

#include "mvcc/restore_index.h"

namespace orrery::mvcc {

void add_row(KeyIndex& index, const BucketKey& row, const mvccpb::KeyValueView& kv) {
  const bool is_first = index.generations().empty();
  if (row.tombstone) {
    if (!index.tombstone(row.revision) && is_first) index.restore_tombstone(row.revision);
  } else if (is_first) {
    index.restore(Revision{kv.create_revision}, row.revision, kv.version);
  } else {
    index.put(row.revision);
  }
}

}  // namespace orrery::mvcc
