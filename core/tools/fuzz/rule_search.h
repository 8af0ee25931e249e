// Fuzzes a cluster that has one safety rule switched off, for the debugger's "Search for another one".
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "base/progress_callback.h"
#include "base/violation.h"
#include "sim/timeline.h"

namespace orrery::fuzz {

struct FoundCounterexample {
  std::uint64_t seed = 0;
  sim::Timeline timeline;  // shrunk, with the cursor at the violation
  Violation violation;
  std::size_t given_steps = 0;  // of the rule's own counterexample, before the fuzzer took over
};

// Tries `seeds` seeds from `first_seed` on, and shrinks the first run that violates an invariant. The first half start
// from a new cluster, as `orrery fuzz --without RULE` does. Some rules, such as the one of Figure 8, need a sequence of
// faults that chance hardly produces, so the second half continue ever longer beginnings of the rule's counterexample.
// Errors: Budget if no run violates an invariant, or if the caller cancels.
Result<FoundCounterexample> search_without_rule(std::string_view rule, std::uint64_t first_seed,
                                                std::uint64_t seeds,
                                                const ProgressCallback& progress_callback);

}  // namespace orrery::fuzz
