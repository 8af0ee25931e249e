// The solution in the form of Orrery 0.4.4's starter code, which must keep its points.
#include "mvcc/restore_index.h"

#include <tuple>

namespace orrery::mvcc {

void add_row(KeyIndex& index, const BucketKey& row, const mvccpb::KeyValueView& kv,
             const Rules& /*rules*/, const Guards& guards) {
  if (guards(!index.generations().empty(), "an earlier record of this key was already restored",
             {{"row", row.revision.main}})) {
    if (!row.tombstone) return index.put(row.revision);
    std::ignore = index.tombstone(row.revision);
  } else if (row.tombstone) {
    index.restore_tombstone(row.revision);
  } else {
    index.restore({kv.create_revision, 0}, row.revision, kv.version);
  }
}

}  // namespace orrery::mvcc
