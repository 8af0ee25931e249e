// Simulates a cluster-wide power failure after every step of a run, and checks that a student's Raft preserves
// everything that it acknowledged to clients.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "course/raft_grader/test_cluster.h"

namespace orrery::lab::raft_grader {

// Returns a failing run, if any. `puts` is the number of writes before the power fails, and `room` is each disk's
// size in bytes.
std::optional<TestCluster> cut_power_everywhere(const std::string& program, sim::Programs programs,
                                                std::uint64_t puts, std::int64_t room);

}  // namespace orrery::lab::raft_grader
