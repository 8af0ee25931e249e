// The mistakes that etcd once made in compaction. The store calls these only if their bug is switched on.
#pragma once

#include <cstdint>

#include "mvcc/store.h"

namespace orrery::mvcc {

// #18089. It runs before the correct compaction.
void bug_drop_tombstones(TreeIndex& index, std::int64_t at);
// #22376. They take the place of TreeIndex::compact and TreeIndex::keep.
KeepSet bug_stop_at_first_survivor(TreeIndex& index, std::int64_t at);
KeepSet bug_overlook_recreated_keys(const Store& store, std::int64_t at);

}  // namespace orrery::mvcc
