// shorter: of a run that shows something, as little as still shows it.
//   used by: grade.cc; fuzz_runs.cc, crash_sweeps.cc (config_for)    uses: test_cluster.h
//   ideas:   a run is what was done, and between that the default schedule. Pieces are left out, large ones first; the
//            programs answer anew to what is left.
//   from:    Zeller, Hildebrandt: Simplifying and Isolating Failure-Inducing Input (ddmin)
#pragma once

#include <cstdint>
#include <string>

#include "course/raft_grader/test_cluster.h"

namespace orrery::lab::raft_grader {

// A world of so many members that are this program. `room`: of each disk, in bytes; 0 = enough
sim::WorldConfig config_for(const std::string& program, std::uint32_t members, std::uint64_t seed,
                            std::int64_t room = 0);

// requires: found.found(). The same thing is seen in it.
TestCluster shorter(const TestCluster& found, sim::Programs programs);

}  // namespace orrery::lab::raft_grader
