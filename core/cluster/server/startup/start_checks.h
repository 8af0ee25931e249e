// Declares the checks with which etcd refuses to start. Each ends the process with etcd's message.
//   from: etcd server/etcdserver/bootstrap.go, cluster_util.go (isCompatibleWithCluster)
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "server/context.h"

namespace orrery::server {

// Checks a member without data against what a running peer reports, if one answers.
void check_may_join(const Context& context, const std::optional<Membership>& cluster);
// Checks a member against the cluster version and the members that it has recovered from its disk.
void check_may_restart(const Context& context);
// Reports whether etcd's transport accepts these peer URLs.
bool can_dial(const std::vector<std::string>& peer_urls);
// Checks the URLs of another member, at a start and whenever the log adds or updates that member.
void check_peer_urls(const Context& context, const rpc::Member& peer);

}  // namespace orrery::server
