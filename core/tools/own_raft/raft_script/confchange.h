// Implements the commands of etcd's confchange test scripts (simple, enter-joint and leave-joint), with one
// configuration per file.
//   from: etcd raft confchange/datadriven_test.go
#pragma once

#include <string>

#include "own_raft/raft_script/datadriven.h"
#include "raft/quorum/cluster_config.h"
#include "raft/tracker/progress.h"

namespace orrery::raft_script {

struct Changer {
  raft::ClusterConfig config;
  raft::ProgressMap progress;
  Index last_index;  // counts the directives
};

std::string perform_conf_change(Changer& changer, const Directive& directive);

bool is_conf_change_command(std::string_view command);

}  // namespace orrery::raft_script
