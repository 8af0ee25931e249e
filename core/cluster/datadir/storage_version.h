// StorageVersion names the etcd minor version whose on-disk schema a data directory follows.
//   from: etcd server/storage/schema/schema.go (the fields of each storage version); 3.4 mvcc/backend
#pragma once

#include <cstdint>

namespace orrery::datadir {

enum class StorageVersion : std::uint8_t {
  V3_4,  // membership in the v2 store inside .snap
  V3_5,  // the same, and in the bucket `members`; term and confState in `meta`
  V3_6,  // also 3.7; its .snap files have no user data
};

}  // namespace orrery::datadir
