// LoneMember: a member's directory without the other members: its cluster goes on with it alone.
//   used by: door (etcd --force-new-cluster)    uses: member_identity.h, wal
//   ideas:   what was never committed is forgotten; behind it the log says, committed, that each other member is
//            removed. The member applies that when it starts, as any change.
//   from: etcd server/etcdserver/bootstrap.go (bootstrapRaftFromWAL with ForceNewCluster), raft.go
//         (createConfigChangeEnts)
#pragma once

#include "base/result.h"
#include "disk/disk.h"

namespace orrery::datadir {

// A directory whose member is alone stays as it is. `applied`: up to where its store has the log's entries.
// Errors: as read_identity, and the log's.
Result<void> leave_alone(disk::Disk& disk, Index applied);

}  // namespace orrery::datadir
