// ProgramHost is what the grader needs from its platform: a way to run copies of the student's program. The command
// line runs them as processes (grade_processes.cc), and the web app runs them in the browser.
#pragma once

#include <functional>

#include "sim/external_node_interface.h"

namespace orrery::course::raft_grader {

struct ProgramHost {
  sim::ExternalNodeInterface programs;
  // Ends every running copy, so that the next event starts a new one.
  std::function<void()> restart_programs;
};

}  // namespace orrery::course::raft_grader
