// Implements `orrery replay --checks`, which evaluates invariants on every branch of a saved run: the built-in ones,
// and those that the user added with the `always` command. It also reports which of them could not be evaluated.
#pragma once

#include <string>
#include <vector>

#include "script/console/interpreter.h"
#include "sim/timeline.h"

namespace orrery::cli {

struct CheckedReplay {
  std::string violation;               // the first one, as "NAME: sentence"; empty = none
  std::vector<std::string> unchecked;  // what could not be checked, and why
  std::vector<std::string> notes;      // caveats, such as "checked only up to step 40"
};

// `stated` are the invariants from the run's `always` commands.
CheckedReplay check_invariants(const sim::Timeline& timeline,
                               const std::vector<script::WatchedInvariant>& stated);

}  // namespace orrery::cli
