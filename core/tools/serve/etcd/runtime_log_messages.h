// LiveLog writes etcd's log messages for events that occur while serving, such as snapshots, too many clients and
// panics.
//   from: etcd server/etcdserver/server.go (snapshot), server/etcdserver/bootstrap.go (recoverSnapshot),
//         server/etcdserver/metrics.go (monitorFileDescriptor)
#pragma once

#include "base/strong_types.h"
#include "compat/version.h"
#include "serve/etcd/etcd_log.h"

namespace orrery::etcd {

void say_snapshot(const EtcdLog& log, server::Version version, Index newest);
// Logs that client connections have used up their share of file descriptors.
void say_full(const EtcdLog& log);
// `text`: a member's panic, "failed to open the WAL: no such file".
void say_panic(const EtcdLog& log, const std::string& text);

}  // namespace orrery::etcd
