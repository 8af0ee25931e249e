// Implements `etcd --force-new-cluster`, which turns a member's data directory into a single-member cluster. It drops
// uncommitted entries and appends committed configuration changes that remove every other member, which the member
// applies at its next start.
//   from: etcd server/etcdserver/bootstrap.go (bootstrapRaftFromWAL with ForceNewCluster),
//         server/storage/util.go (CreateConfigChangeEnts)
#pragma once

#include "base/result.h"
#include "base/switches/switch_sets.h"
#include "disk/disk.h"

namespace orrery::datadir {

using switches::Bug;

// The historical bugs of the etcd that rewrites the directory, normally none.
struct ForceNewClusterBugs {
  switches::BugSet set;
  bool checks_log = true;  // false only in old runs (Correction::ForcedStartChecksLog)

  bool has_bug(Bug bug, const std::source_location& where = std::source_location::current()) const {
    return set.has_bug(bug, where);
  }
};

// A single-member directory is left unchanged. `applied` is the last entry that its store has applied. Returns the
// commit index, at which the member is alone. Fails like read_identity, with a WAL error, or if the WAL ends before
// `applied`.
Result<Index> force_new_cluster(disk::Disk& disk, Index applied, ForceNewClusterBugs bugs = {});

}  // namespace orrery::datadir
