// JoiningMember: the directory of a member that joins a cluster which is there already: it knows who it is, and nothing
// else; the leader fills its log.
//   used by: door (etcd --initial-cluster-state existing)    uses: wal, backend
//   from: etcd server/etcdserver/bootstrap.go (bootstrapNewWAL, with an existing cluster)
#pragma once

#include <cstdint>

#include "base/result.h"
#include "base/strong_types.h"
#include "disk/disk.h"

namespace orrery::datadir {

Result<disk::Disk> joining_member_disk(NodeId member, std::uint64_t cluster);

}  // namespace orrery::datadir
