// ClusterView is the description of the cluster that a starting member fetches from a running peer.
//   from: etcd server/etcdserver/cluster_util.go (getClusterFromRemotePeers, isMemberBootstrapped), api/membership
//         cluster.go (ValidateClusterAndAssignIDs)
#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

#include "base/result.h"
#include "net/tls/peer_tls.h"
#include "proto/rpc/cluster_messages.h"

namespace orrery::net {

struct ClusterView {
  std::uint64_t cluster = 0;
  std::vector<rpc::Member> members;
};

// Of the first of these that answers; each has so much time. `tls`: for https. Errors: Unavailable, in etcd's words.
Result<ClusterView> ask_for_cluster(const std::vector<std::string>& peer_urls, PeerTls* tls,
                                    std::chrono::milliseconds time_limit);

// Each member with its URLs, as --initial-cluster names them.
using NamedUrls = std::vector<std::pair<std::string, std::vector<std::string>>>;
// Which of the running cluster's members is this one? Errors: Unavailable: the two don't name the same members.
Result<rpc::Member> find_self(const ClusterView& view, const NamedUrls& named,
                              const std::string& name);

}  // namespace orrery::net
