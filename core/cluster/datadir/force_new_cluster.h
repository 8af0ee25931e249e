// Implements `etcd --force-new-cluster`, which turns a member's data directory into a single-member cluster. It drops
// uncommitted entries and appends committed configuration changes that remove every other member, which the member
// applies at its next start.
//   from: etcd server/etcdserver/bootstrap.go (bootstrapRaftFromWAL with ForceNewCluster), raft.go
//         (createConfigChangeEnts)
#pragma once

#include "base/result.h"
#include "disk/disk.h"

namespace orrery::datadir {

// A single-member directory is left unchanged. `applied` is the last entry that its store has applied. Fails like
// read_identity, or with a WAL error.
Result<void> leave_alone(disk::Disk& disk, Index applied);

}  // namespace orrery::datadir
