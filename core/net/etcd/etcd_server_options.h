// EtcdServerOptions: what etcd's options mean for a live server and its world, and which of them etcd refuses.
//   used by: etcd.cc    uses: etcd_urls.h, auth_token.h, door
//   errors:  Unmapped: etcd says so itself, in these words, and ends with 1. WrongUse: this program alone refuses it.
//   from: etcd server/embed/etcd.go (StartEtcd), server/etcdserver/bootstrap.go, server/config/config.go
#pragma once

#include "base/result.h"
#include "net/etcd/options/etcd_options.h"
#include "net/server/live_server.h"

namespace orrery::etcd {

// Would others reach it, without being told that this is meant? Errors: WrongUse.
Result<void> check_reach_of(const EtcdOptions& options);
Result<net::LiveServerOptions> etcd_server_options(const EtcdOptions& options);

}  // namespace orrery::etcd
