// StartCheck is the outcome of starting the simulated server on a data directory (trial_start.h). The server's message
// is translated into what is wrong with the directory, and into the words that etcd prints for it.
//   from: etcd server/etcdserver/bootstrap.go (bootstrapBackend, recoverSnapshot, openWALFromSnapshot)
#pragma once

#include <cstdint>
#include <string>

#include "real_etcd/diagnose/directory_scan.h"
#include "server/simulator/effects.h"

namespace orrery::diagnose {

enum class StartObstacle : std::uint8_t {
  None,
  Unchecked,  // the simulated server stopped where etcd may not
  DamagedStore,
  DamagedLog,  // a corrupt record, or a segment other than the last that is truncated
  StaleStore,  // the store is older than the snapshot
  LogGap,      // the log does not continue from the snapshot
  NoMetadata,
  StrayFolder,  // see stray_folders.h
  Other,
};

struct StartCheck {
  StartObstacle obstacle = StartObstacle::None;
  std::string error = {};  // words from etcd's last message; empty if they vary
  std::string panic = {};  // the simulated server's message
  Index entry = {};        // the entry that it was applying; 0 = it stopped before

  bool fails() const {
    return obstacle != StartObstacle::None && obstacle != StartObstacle::Unchecked;
  }
};

// Interprets the panic with which the simulated server stopped on this directory.
StartCheck interpret_panic(const DirectoryScan& one, const server::MemberPanic& panic);

// Whether the log was begun by `snapshot restore`, so that it lacks the entries that produced the restored keys.
bool began_with_restore(const LogScan& log);

}  // namespace orrery::diagnose
