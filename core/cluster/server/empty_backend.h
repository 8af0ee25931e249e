// Declares how a member that is down gets a new backend file in place of an empty one.
//   in: bootstrap.cc
#pragma once

#include <string>

#include "server/member.h"

namespace orrery::server {

// etcd reads the cluster version from its log again. A simulated log lacks that entry, so the caller supplies it.
// Does nothing if the file is not empty.
void recreate_empty_backend(Effects& step, Member& member, const std::string& cluster_version);

}  // namespace orrery::server
