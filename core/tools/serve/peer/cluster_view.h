// ClusterView is the description of the cluster that a starting member fetches from a running peer.
//   from: etcd server/etcdserver/cluster_util.go (getClusterFromRemotePeers, isMemberBootstrapped), api/membership
//         cluster.go (ValidateClusterAndAssignIDs)
#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

#include "base/result.h"
#include "proto/rpc/cluster_messages.h"
#include "serve/tls/peer_tls.h"

namespace orrery::net {

struct ClusterView {
  std::uint64_t cluster = 0;
  std::vector<rpc::Member> members;
};

// Returns the view of the first URL that responds within the time limit. `tls` is used for https. Fails with
// Unavailable and etcd's message.
Result<ClusterView> ask_for_cluster(const std::vector<std::string>& peer_urls, PeerTls* tls,
                                    std::chrono::milliseconds time_limit);

// Each member with its URLs, as --initial-cluster names them.
using NamedUrls = std::vector<std::pair<std::string, std::vector<std::string>>>;
// Finds this member in the running cluster. Fails with Unavailable if the two member lists differ.
Result<rpc::Member> find_self(const ClusterView& view, const NamedUrls& named,
                              const std::string& name);

}  // namespace orrery::net
