// Shrinks a failing run of the grader by delta debugging (search/fuzz/delta_debugging.h). The run is replayed on a
// TestCluster and not by the fuzzer's ScenarioPlayer, because only the grader's safety monitor recognizes its failure.
#pragma once

#include <cstdint>
#include <string>

#include "course/raft_grader/test_cluster.h"

namespace orrery::course::raft_grader {

// The configuration of every run of the grader: a cluster of `members` copies of this program. `quota_bytes` is each
// disk's size in bytes, or 0 for no limit.
sim::WorldConfig config_for(const std::string& program, std::uint32_t members, std::uint64_t seed,
                            std::int64_t quota_bytes = 0);

// Returns the shortest run found that has the same kind of failure. `programs` runs the student's nodes in the replays.
// requires: failed.found(), that is, the safety monitor has reported a failure
TestCluster shrink_run(const TestCluster& failed, const sim::ExternalNodeInterface& programs);

}  // namespace orrery::course::raft_grader
