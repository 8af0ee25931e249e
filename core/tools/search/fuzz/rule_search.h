// Fuzzes a cluster that has one safety rule switched off, for the debugger's "Search for another one".
#pragma once

#include <cstdint>
#include <string_view>

#include "base/progress_callback.h"
#include "base/result.h"
#include "base/violation.h"
#include "sim/timeline.h"

namespace orrery::fuzz {

struct FoundCounterexample {
  std::uint64_t seed = 0;
  sim::Timeline timeline;  // shrunk, with the cursor at the violation
  Violation violation;
};

// Tries `seeds` seeds from `first_seed` on, as `orrery fuzz --without RULE` does, and shrinks the first find.
// Errors: Budget if no run violates an invariant, or if the caller cancels.
Result<FoundCounterexample> search_without_rule(std::string_view rule, std::uint64_t first_seed,
                                                std::uint64_t seeds,
                                                const ProgressCallback& progress_callback);

}  // namespace orrery::fuzz
