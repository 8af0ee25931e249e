// Decides which command the interactive console should run again because a leader election was in progress. The real
// etcdctl retries in that case, and a user who types `settle` wants the election to finish. Scripts never retry
// implicitly, so the retry is a separate command line and a run saved as a script replays identically.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "script/console/interpreter.h"

namespace orrery::script {

struct LeaderRetry {
  std::vector<std::string> lines;
  std::string instead_of;  // the first attempt's output, which the retry replaces
};

// The command to run after this one, or nothing if no retry is needed.
std::optional<LeaderRetry> once_more(const Interpreter& on, const CommandBody& done);

}  // namespace orrery::script
