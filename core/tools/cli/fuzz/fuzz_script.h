// Implements `orrery fuzz SCRIPT`, which adds one or two faults to a script until it reaches a goal. The search's jobs
// take the place of seeds, so workers, shards and merged reports work as they do for those.
#pragma once

#include "cli/fuzz/fuzz.h"

namespace orrery::cli {

// Exit status: 1 for a find, 0 if all of the plan was tried, 3 if the budget ran out or Ctrl-C came, 2 for wrong usage.
int fuzz_script(const FuzzCommand& command);

}  // namespace orrery::cli
