// Bootstraps a new cluster through discovery, using an existing etcd (--discovery-endpoints) or a discovery URL
// (--discovery). The operator stores the cluster size under a token. Each member registers there, waits for the
// others, and continues as if --initial-cluster had listed them all.
//   differs: etcd's v3 discovery uses a watch; Orrery polls four times a second, trying the endpoints in order.
//   from: etcd server/etcdserver/api/v3discovery/discovery.go (JoinCluster)
#pragma once

#include <functional>
#include <string>

#include "base/result.h"
#include "serve/etcd/discovery/url_discovery.h"
#include "serve/etcd/options/etcd_options.h"

namespace orrery::etcd {

// Returns the options with --initial-cluster taken from the registry. Errors: Unmapped, with etcd's message; Io for a
// certificate.
Result<EtcdOptions> discover_cluster(const EtcdOptions& options,
                                     const std::function<void(const std::string& message)>& say);
// Does the same with a discovery service's URL.
Result<EtcdOptions> discover_at_url(
    const EtcdOptions& options, const std::function<void(const DiscoveryLogLine& line)>& on_log);

}  // namespace orrery::etcd
