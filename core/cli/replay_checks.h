// Implements `orrery replay --checks`, which evaluates the built-in invariants and those of `always` on every branch of
// a saved run, and says which of them could not be evaluated.
#pragma once

#include <string>
#include <vector>

#include "script/console/interpreter.h"
#include "sim/timeline.h"

namespace orrery::cli {

struct CheckedReplay {
  std::string violation;               // the first one, as "NAME: sentence"; empty = none
  std::vector<std::string> unchecked;  // why the absence of a violation is no verdict
  std::vector<std::string> notes;      // how a check was made, where that is not obvious
};

CheckedReplay check_invariants(const sim::Timeline& timeline,
                               const std::vector<script::WatchedInvariant>& stated);

}  // namespace orrery::cli
