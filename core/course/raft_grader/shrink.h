// Shrinks a failing run to a minimal counterexample. A run is a list of operations with the default schedule between
// them. Chunks are removed, largest first, and the programs are run again on what remains.
//   from: Zeller, Hildebrandt: Simplifying and Isolating Failure-Inducing Input (ddmin)
#pragma once

#include <cstdint>
#include <string>

#include "course/raft_grader/test_cluster.h"

namespace orrery::course::raft_grader {

// Configures a cluster of `members` copies of this program. `room` is each disk's size in bytes, or 0 for no limit.
sim::WorldConfig config_for(const std::string& program, std::uint32_t members, std::uint64_t seed,
                            std::int64_t room = 0);

// Returns a shorter run with the same failure.
// requires: found.found()
TestCluster shorter(const TestCluster& found, sim::ExternalNodeInterface programs);

}  // namespace orrery::course::raft_grader
