// Fix the rebuild of the key index (restoreIntoIndex in etcd, issue 19179).
//
// A member that starts reads every record in its backend, in revision order, and calls this function for each one with
// the index of that record's key. A compaction may have removed a key's oldest records. The function can use:
//
//   row.revision                  the record's Revision: {main, sub}, both std::int64_t
//   row.tombstone                 whether the record is a delete; otherwise it is a put
//   kv.create_revision, kv.version
//                                 those of the put; 0 in a tombstone
//   index.generations().empty()   whether the index is still empty. A generation is one life of the key
//   index.put(revision)           adds a put, which begins a generation if the key was deleted
//   index.tombstone(revision)     ends the current generation; adds nothing and returns false if the key is not alive
//   index.restore(created, revision, version)
//                                 starts an empty index with a key that is alive; `created` is a Revision
//   index.restore_tombstone(revision)
//                                 starts an empty index with a key that is not alive
//
// Each revision that you add must be higher than the one before.
//
// Requirements:
//   1. The index lists every record of the key. A compaction removes the old records that the index does not list.
//   2. The index lists no revision that has no record, because a read of it would fail.
//   3. A read at a tombstone's revision finds no key.
//   4. A read at a put's revision finds that put's create_revision and version.
//
// The code below violates one of them. Find the bug and fix it.
//
// Grade it with: orrery grade 17 restore_index.cc
#include "mvcc/restore_index.h"

#include <tuple>

namespace orrery::mvcc {

void add_row(KeyIndex& index, const BucketKey& row, const mvccpb::KeyValueView& kv) {
  /// True if an earlier record of this key was already restored. This one has the revision `row.revision.main`.
  if (!index.generations().empty()) {
    if (!row.tombstone) return index.put(row.revision);
    std::ignore = index.tombstone(row.revision);
  } else if (!row.tombstone) {
    index.restore({kv.create_revision, 0}, row.revision, kv.version);
  }
}

}  // namespace orrery::mvcc
