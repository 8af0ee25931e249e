// Looks for a short run that violates the same invariant while following the default schedule as closely as possible.
// A heavily randomized run shrinks poorly, because each step depends on the earlier ones. So other runs are tried
// first: with a single member and then in the original world, and without reordering and then with the fuzzer's usual
// reordering.
#pragma once

#include <cstdint>

#include "base/progress_callback.h"
#include "tools/fuzz/shrink.h"

namespace orrery::fuzz {

// The story itself, where none is found for an eighth of the budget each. units: steps
FuzzScenario normalize_schedule(const FuzzScenario& story, std::uint64_t budget,
                                const ProgressCallback& progress_callback);

}  // namespace orrery::fuzz
