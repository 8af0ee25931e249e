// Records the executions of a bug's lines, with the values that they saw, so that Why? can name the one that did the
// damage. A recorder is attached only to a private copy of the world (World::record_bugs), and a line asks it only if
// its bug is on.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/switches/switch_sets.h"

namespace orrery::switches {

struct BugExecution {
  Bug bug = {};
  std::string file;  // from core/ on
  unsigned line = 0;
  std::string values;  // "key = k1, revision = 7"
};

struct BugRecorder {
  std::vector<BugExecution> executions;
  // The execution with this index behaves as if the bug were off, which shows whether it matters.
  std::optional<std::size_t> skipped;
};

}  // namespace orrery::switches
