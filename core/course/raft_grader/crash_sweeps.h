// Sweeps: the power fails everywhere behind every step of a run, and what clients were told must still be true.
//   used by: grade.cc    uses: test_cluster.h, shrink.h
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "course/raft_grader/test_cluster.h"

namespace orrery::lab::raft_grader {

// The run that shows something; nothing = none does. `puts`: before the power fails; `room`: of each disk, in bytes.
std::optional<TestCluster> cut_power_everywhere(const std::string& program, sim::Programs programs,
                                                std::uint64_t puts, std::int64_t room);

}  // namespace orrery::lab::raft_grader
