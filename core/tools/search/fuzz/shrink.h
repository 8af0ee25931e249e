// Shrinks a find to a shorter, simpler scenario that violates the same invariant. It removes ever smaller groups of
// lines (delta_debugging.h), simplifies single lines (line_simplification.h), and tries smaller clusters and default
// settings. A candidate resumes from a copy of the world before its first changed line. When a change leads to another
// leader, the members of the later lines are also tried renamed to match.
//   invariant: the result depends only on the find and the budget, unless the caller cancels.
#pragma once

#include <cstdint>

#include "base/progress_callback.h"
#include "search/fuzz/scenario.h"

namespace orrery::fuzz {

// Shrinks until nothing more helps, `budget` steps are spent or the caller cancels.
FuzzFind shrink(const FuzzFind& find, std::uint64_t budget,
                const ProgressCallback& progress_callback = {});

}  // namespace orrery::fuzz
