// Translates etcd's options into the configuration of a live server and its world, rejecting those that etcd rejects.
//   errors: Unmapped, with etcd's own message and exit status 1; InvalidArgument for what only Orrery rejects.
//   from: etcd server/embed/etcd.go (StartEtcd), server/etcdserver/bootstrap.go, server/config/config.go
#pragma once

#include "base/result.h"
#include "serve/etcd/options/etcd_options.h"
#include "serve/server/live_server.h"

namespace orrery::etcd {

// Fails with InvalidArgument if other hosts could reach the server without the user's explicit consent.
Result<void> check_reach_of(const EtcdOptions& options);
// Whether the member has started before. As in etcd, only a WAL counts, because a failed first start leaves
// member/snap behind.
bool has_wal(const EtcdOptions& options);
Result<net::LiveServerOptions> etcd_server_options(const EtcdOptions& options);

}  // namespace orrery::etcd
