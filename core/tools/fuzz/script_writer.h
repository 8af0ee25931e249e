// Turns a shrunk counterexample into a script that reads as if written by hand. It replaces step counts with waits
// for conditions, or drops them, and keeps each simplification that still violates the same invariant. Finally it
// gives generated names such as k3 and w17 names that describe their role.
//   invariant: the resulting script has been executed and violates the invariant.
#pragma once

#include <cstdint>
#include <string>

#include "tools/fuzz/shrink.h"

namespace orrery::fuzz {

struct WrittenScript {
  std::string script;
  std::uint64_t lines = 0;  // excluding comments, `cluster` and the invariant check
  std::uint64_t steps = 0;  // until the violation
};

// Simplifies until nothing more helps, the step budget is spent or the caller cancels.
WrittenScript write_script(const FuzzScenario& story, const std::string& cluster_line,
                           std::uint64_t budget, const ProgressCallback& progress_callback = {});

}  // namespace orrery::fuzz
