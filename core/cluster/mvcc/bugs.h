// A mistake that etcd once made in its hash of the store. The store calls this only if that bug is switched on.
#pragma once

#include <cstdint>

#include "mvcc/store.h"

namespace orrery::mvcc {

// #22376. It takes the place of TreeIndex::keep.
KeepSet bug_overlook_recreated_keys(const Store& store, std::int64_t at);

}  // namespace orrery::mvcc
