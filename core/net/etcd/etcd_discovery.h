// Bootstraps a new cluster through discovery, using an existing etcd (--discovery-endpoints) or a discovery URL
// (--discovery). The operator stores the cluster size under a token. Each member registers there, waits for the
// others, and continues as if --initial-cluster had listed them all.
//   differs: v3 discovery polls four times a second instead of watching, and tries the endpoints in order.
//   from: etcd server/etcdserver/api/v3discovery/discovery.go (JoinCluster)
#pragma once

#include <functional>
#include <string>

#include "base/result.h"
#include "net/etcd/discovery/url_discovery.h"
#include "net/etcd/options/etcd_options.h"

namespace orrery::etcd {

// With --initial-cluster as the registry has it. Errors: Unmapped, in etcd's words; Io (a certificate).
Result<EtcdOptions> discover_cluster(const EtcdOptions& options,
                                     const std::function<void(const std::string& words)>& say);
// Likewise, as the service has it.
Result<EtcdOptions> discover_at_url(const EtcdOptions& options,
                                    const std::function<void(const DiscoveryLogLine& news)>& tell);

}  // namespace orrery::etcd
