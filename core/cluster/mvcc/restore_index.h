// Rebuilds a key's index from its records in the backend, when a member starts or installs a snapshot.
//   from: etcd server/storage/mvcc/kvstore.go (restoreIntoIndex)
#pragma once

#include "mvcc/key_index.h"
#include "proto/mvccpb.h"

namespace orrery::mvcc {

// Adds one record to the index of its key. Records arrive in revision order, and the index starts without generations.
void add_row(KeyIndex& index, const BucketKey& row, const mvccpb::KeyValueView& kv,
             const Rules& rules);

}  // namespace orrery::mvcc
