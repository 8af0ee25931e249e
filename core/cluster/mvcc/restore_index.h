// Rebuilds the index after a restart, by reading all records in revision order and repeating each put and delete.
//
// That would be all, if every history began with the put that created its key. But a compaction removes a key's oldest
// records. Of [[2, 5, 7t][]], only 5 and 7 may be left, and we must still know that the key was created at 2 and had
// version 2 at 5. That is why each put's record repeats those two numbers, and why a key's first record is special.
//
//   from: etcd server/storage/mvcc/kvstore.go (restoreIntoIndex)
#pragma once

#include "mvcc/key_index.h"
#include "proto/mvccpb.h"

namespace orrery::mvcc {

// Adds one record to the history of its key, which has no generations before the first record.
void add_row(KeyIndex& index, const BucketKey& row, const mvccpb::KeyValueView& kv);

}  // namespace orrery::mvcc
