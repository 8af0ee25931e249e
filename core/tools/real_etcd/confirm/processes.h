// Starts the programs that `orrery confirm` needs (etcd, Go and conda), and waits in a way that Ctrl-C ends.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "base/result.h"
#include "base/strong_types.h"
#include "platform/sandbox/child_process.h"

namespace orrery::real_etcd {

struct Launch {
  std::vector<std::string> argv;
  std::string log;                          // standard output and error are appended to this file
  std::string folder = {};                  // the working directory; empty = the caller's
  std::vector<std::string> variables = {};  // NAME=VALUE, added to the environment
};

// The process gets its own process group, and is killed if the calling thread ends, even by SIGKILL. Of etcd's and
// gofail's variables it inherits only ETCD_VERIFY. The others could make it listen elsewhere or change the experiment.
Result<platform::Child> launch(const Launch& what);
// The names of those others that the user has set.
std::vector<std::string> ignored_etcd_variables();
// Returns whether the program exited with 0.
Result<bool> run_to_end(const Launch& what);
// Runs the program in `folder`, and returns what it printed. Errors: Unavailable, with the end of its output.
Result<std::string> output_of(const std::vector<std::string>& argv, const std::string& folder);

// The time on a clock that never goes back.
Nanos steady_time();
// Polls until the condition holds. Returns false if the time limit passes or the user interrupts.
bool poll_until(Nanos limit, const std::function<bool()>& condition);

}  // namespace orrery::real_etcd
