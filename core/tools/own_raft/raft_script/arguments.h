// Parses the arguments of commands in etcd's Raft interaction tests: node IDs, numbers and flags.
//   from: etcd raft rafttest/interaction_env_handler_*.go (argument handling)
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "own_raft/raft_script/datadriven.h"
#include "own_raft/raft_script/environment.h"

namespace orrery::raft_script {

std::unexpected<Error> argument_error(std::string why);

// A node of the group by its id.
Result<NodeId> node_of(Environment& environment, std::string_view word);
// These read node IDs by position, by argument name, or from all words.
Result<NodeId> node_at(Environment& environment, const Directive& d, std::size_t position);
Result<NodeId> node_named(Environment& environment, const Directive& d, std::string_view key);
Result<std::vector<NodeId>> nodes_of(Environment& environment, const Directive& d);

bool flag(const Directive& d, std::string_view key);
Result<std::uint64_t> number(const Directive& d, std::string_view key, std::uint64_t otherwise);
// Skips the value `none`, with which a script spells an empty list.
Result<std::vector<NodeId>> id_list(const Directive& d, std::string_view key,
                                    std::optional<std::string_view> none = {});

}  // namespace orrery::raft_script
