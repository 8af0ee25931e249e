// Measures the election timeout and heartbeat interval of a student's program. Scenarios and searches express every
// duration in these units, so that they test a slow program as thoroughly as a fast one.
#pragma once

#include <algorithm>

#include "course/raft_grader/test_cluster.h"

namespace orrery::course::raft_grader {

// The defaults are the paper's, and apply to a program that cannot be measured because it elects no leader.
struct Timing {
  Duration election = 300 * kMillisecond;  // the longest timeout observed
  Duration heartbeat = 50 * kMillisecond;

  // How long the grader waits for something that a correct program must do. The labs state this limit.
  Duration time_limit() const { return std::max(10'000 * kMillisecond, 20 * election); }
};

class Scenario;

// requires: the scenario is new and has at least three members
Timing measure_timing(Scenario& s);

}  // namespace orrery::course::raft_grader
