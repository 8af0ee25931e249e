// Checks that a student's program is deterministic: it must reply identically to the same events, both in a new
// process and after another `start` event.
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
