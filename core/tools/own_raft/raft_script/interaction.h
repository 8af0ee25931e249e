// Implements the commands of etcd's Raft interaction test scripts, with one function per command.
//   from: etcd raft rafttest/interaction_env_handler_*.go
#pragma once

#include <string>

#include "own_raft/raft_script/datadriven.h"
#include "own_raft/raft_script/environment.h"

namespace orrery::raft_script {

// Performs one command, and returns its output followed by any error, or "ok" if there is neither.
std::string perform(Environment& environment, const Directive& directive);

}  // namespace orrery::raft_script
