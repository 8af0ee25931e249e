// Checks that a student's program is deterministic: it must reply identically to the same events, both in a new
// process and after another `start` event.
#pragma once

#include <string>

#include "course/raft_grader/program_host.h"
#include "sim/timeline.h"

namespace orrery::course::raft_grader {

struct DeterminismCheck {
  std::string in_new_process = {};  // the difference in a new process; empty = none
  std::string behind_a_start = {};  // the same for a reused process
  std::size_t step = 0;             // the step whose reply was requested again
};

// Repeats the events up to this step, and restarts the host's programs to do so.
// requires: the run's members are external programs
DeterminismCheck say_again(sim::Timeline run, std::size_t end, const ProgramHost& host);

}  // namespace orrery::course::raft_grader
