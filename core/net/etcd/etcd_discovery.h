// EtcdDiscovery: a new cluster's members find each other, in an etcd that is there already (--discovery-endpoints) or
// at the URL of a discovery service (--discovery).
//   used by: etcd.cc    uses: door (grpc_client.h), discovery (url_discovery.h), datadir (member_id)
//   ideas:   somebody has put the cluster's size under a token. Each member adds itself there, waits for the others and
//            goes on as if --initial-cluster had named them all.
//   from: etcd server/etcdserver/api/v3discovery/discovery.go (JoinCluster)
//   differs: looks again four times a second instead of watching, and asks the endpoints in their order.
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
                                    const std::function<void(const DiscoveryNews& news)>& tell);

}  // namespace orrery::etcd
