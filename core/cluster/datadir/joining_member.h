// Creates the data directory of a member that joins an existing cluster (`--initial-cluster-state existing`). The
// directory holds only the member's identity; the leader then fills its log.
//   from: etcd server/etcdserver/bootstrap.go (bootstrapNewWAL, with an existing cluster)
#pragma once

#include <cstdint>

#include "base/result.h"
#include "base/strong_types.h"
#include "disk/disk.h"

namespace orrery::datadir {

Result<disk::Disk> joining_member_disk(NodeId member, std::uint64_t cluster);

}  // namespace orrery::datadir
