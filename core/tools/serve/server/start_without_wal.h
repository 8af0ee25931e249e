// Handles starting a member whose backend file exists but whose WAL is missing. A single-member cluster keeps its
// keys and starts a new log. A member of a larger cluster refuses to start, because its peers rely on state that it
// has lost. Unreadable files are never overwritten.
//   differs: with a backend but no WAL, etcd skips applying as many new entries as the old log had; Orrery skips none.
//   from: etcd server/etcdserver/bootstrap.go (bootstrapBackend without a log)
#pragma once

#include <string>

#include "base/result.h"
#include "platform/disk_mirror/disk_mirror.h"
#include "server/member.h"

namespace orrery::net {

struct StartWithoutWal {
  bool is_new = false;  // the backend was never written, so the member bootstraps
  std::string
      recovery_message;  // describes the recovery; empty if the WAL exists or there is no backend
};

// Errors: the cluster has several members, or the backend is unreadable. The directory is then unchanged.
Result<StartWithoutWal> replace_lost_log(const platform::DiskMirror& mirror,
                                         const server::Member& member, bool is_alone);

}  // namespace orrery::net
