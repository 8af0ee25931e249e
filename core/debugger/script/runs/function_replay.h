// Replays a run of a student's C++ function against its edited source. Unlike a replay of external nodes, the result is
// a new run and not a branch, because the function belongs to a world's configuration.
#pragma once

#include <string>

#include "base/result.h"
#include "sim/config.h"

namespace orrery::script {

class Interpreter;

struct FunctionReplay {
  std::string report;
  bool has_wrong_call = false;
};

// Repeats the current branch's faults and schedule. The cursor ends at the first wrong call, or else where that was.
Result<FunctionReplay> replay_with(Interpreter& on, sim::SharedFunction edited);

}  // namespace orrery::script
