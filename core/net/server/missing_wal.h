// LostLog: a member whose store is there and whose log is gone: the disk that held it, or somebody removed it.
//   used by: live_server.cc    uses: datadir/restore.h, platform/disk_mirror/disk_mirror.h
//   ideas:   a member alone goes on with its keys, in a log that begins anew. One of several does not: the others know
//            what it has forgotten. Nothing is written over that could not be read.
//   from: etcd server/etcdserver/bootstrap.go (bootstrapBackend without a log)
//   differs: etcd leaves out as many changes as its old log had; here the new log counts from the first one on.
#pragma once

#include <string>

#include "base/result.h"
#include "platform/disk_mirror/disk_mirror.h"
#include "server/member.h"

namespace orrery::net {

struct LostLog {
  bool is_new = false;  // nothing was ever written into the store: the member begins as a new one
  std::string told;     // what was done; empty = the log is there, or there is no store either
};

// Errors: several members, or a store that cannot be read; the folder is as it was.
Result<LostLog> replace_lost_log(const platform::DiskMirror& mirror, const server::Member& member,
                                 bool is_alone);

}  // namespace orrery::net
