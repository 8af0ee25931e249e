// Creates a new member's data directory from a snapshot file, like `etcdctl snapshot restore`. The backend keeps its
// data but loses the old membership. The new WAL starts with one committed configuration change per member, followed
// by a .snap file with the membership in the form that 3.4 reads. Members restored from the same file and member list
// form a new cluster.
//   from: etcd etcdutl/snapshot/v3_snapshot.go (Restore, saveDB, saveWALAndSnap)
#pragma once

#include <string>
#include <vector>

#include "base/blob.h"
#include "base/result.h"
#include "datadir/storage_version.h"
#include "disk/disk.h"

namespace orrery::datadir {

struct RestoreOptions {
  // A member of the new cluster: its name and its peer URLs, separated by commas.
  struct Peer {
    std::string name;
    std::string url;
  };
  std::string name = "default";  // the member to restore; one of `cluster`
  std::vector<Peer> cluster = {{.name = "default", .url = "http://localhost:2380"}};
  std::string token = "etcd-cluster";
  bool skip_hash_check = false;
  StorageVersion release = StorageVersion::V3_6;
  // Raises the revision by this much and marks it compacted, so that clients notice that their caches are stale.
  std::int64_t bump_revision = 0;
  bool keeps_old_members = false;  // as 3.4's etcdctl does by mistake
};

// "n1=http://127.0.0.1:2380,n2=http://127.0.0.1:22380"
Result<std::vector<RestoreOptions::Peer>> parse_cluster(std::string_view input);

// Returns the restored member's disk. Fails if the snapshot is damaged or the member is not in the new cluster.
Result<disk::Disk> restore_snapshot(BytesView file, const RestoreOptions& options);

}  // namespace orrery::datadir
