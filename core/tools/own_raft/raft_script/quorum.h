// Implements the commands of etcd's quorum test scripts: committed and vote.
//   from: etcd raft quorum/datadriven_test.go, quorum/majority.go (Describe)
#pragma once

#include <string>

#include "own_raft/raft_script/datadriven.h"

namespace orrery::raft_script {

std::string perform_quorum(const Directive& directive);

}  // namespace orrery::raft_script
