// Follows etcd's startup on a scanned data directory, and finds the step at which it exits, if any. The steps are the
// same from 3.4 to 3.6: open the store, choose a snapshot, read the log from that snapshot on, and restart Raft.
//   from: etcd server/etcdserver/bootstrap.go (bootstrapBackend, recoverSnapshot, openWALFromSnapshot),
//         server/storage/wal/wal.go (selectWALFiles, ReadAll), raft/raft.go (newRaft, loadState)
#pragma once

#include <cstdint>
#include <string>

#include "analysis/diagnose/directory_scan.h"

namespace orrery::diagnose {

enum class StartObstacle : std::uint8_t {
  None,
  DamagedStore,
  DamagedLog,  // a corrupt record, or a segment other than the last that is truncated
  StaleStore,  // the store is older than the snapshot
  LogGap,      // the log does not continue from the snapshot
  NoMetadata,
  ProxyFolder,  // left by the v2 proxy, beside `member`
};

struct StartCheck {
  StartObstacle obstacle = StartObstacle::None;
  std::string error = {};  // words from etcd's last message; empty if they vary

  bool fails() const { return obstacle != StartObstacle::None; }
};

// A directory without a log passes, because etcd then bootstraps the member from its flags.
StartCheck check_start(const DirectoryScan& one);

// Whether the log was begun by `snapshot restore`, so that it lacks the entries that produced the restored keys.
bool began_with_restore(const LogScan& log);

}  // namespace orrery::diagnose
