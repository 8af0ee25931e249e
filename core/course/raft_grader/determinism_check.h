// conversation: does a program say the same to the same events, in a new process, and behind another `start`?
//   used by: grade.cc    uses: tools/node_runner/node_process_pool.h
#pragma once

#include <string>

#include "sim/timeline.h"

namespace orrery::lab::raft_grader {

struct Said {
  std::string in_new_process = {};  // what was different there; empty = nothing
  std::string behind_a_start = {};  // likewise in one that has run before
  std::size_t step = 0;             // of the answer that was asked for again
};

// Of what was said up to this step. requires: the run's members are a program
Said say_again(sim::Timeline run, std::size_t end);

}  // namespace orrery::lab::raft_grader
