// Declares the checks with which etcd refuses to start. Each ends the process with etcd's message.
//   from: etcd server/etcdserver/bootstrap.go, cluster_util.go (isCompatibleWithCluster)
#pragma once

#include <optional>

#include "server/context.h"

namespace orrery::server {

// Checks a member without data against what a running peer reports, if one answers.
void check_may_join(const Context& context, const std::optional<Membership>& cluster);
// Checks a member against the cluster version and the members that it has recovered from its disk.
void check_may_restart(const Context& context);
// Reports whether this is the message of a restart with a release below the cluster version.
bool is_refusal_of_older_binary(std::string_view message);

}  // namespace orrery::server
