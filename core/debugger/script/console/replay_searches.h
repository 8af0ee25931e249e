// Implements the searches behind `blame`, `sweep` and `futures`, which continue a run from many of its steps. From
// each step, all faults are healed and the default schedule runs with no further input. The final state shows which
// outcome was still reachable at that step.
//   invariant: the run itself is not changed.
//   errors: Budget, if the caller cancels
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/progress_callback.h"
#include "base/result.h"
#include "script/language/expression/expression.h"
#include "sim/timeline.h"

namespace orrery::script {

// Finds the step after which `bad` was unavoidable. Errors: Expectation, if the run does not end in `bad`, or if it
// does so even without any of its commands.
Result<std::size_t> deciding_step(sim::Timeline timeline, const Expression& bad,
                                  const ProgressCallback& progress_callback = {});

// The last crash before the step `decided`, if it decides the outcome when nothing is repaired: the default schedule
// ends in `bad` from just after the crash, but not from just before it.
std::optional<std::size_t> deciding_crash(sim::Timeline timeline, std::size_t decided,
                                          const Expression& bad);

// The outcome of a cluster-wide power failure and restart after one kind of step.
struct CrashKind {
  std::string name;  // "raft (wal-sync)"
  // The first step of this kind after which the condition is false, or else the first step of this kind.
  std::size_t step = 0;
  bool is_lost = false;  // the condition is false after at least one such step
};

// Covers the steps from `from` to the cursor, ordered by first occurrence.
Result<std::vector<CrashKind>> crash_kinds(sim::Timeline timeline, std::size_t from,
                                           const Expression& condition,
                                           const ProgressCallback& progress_callback = {});

// The outcomes of the continuations from one step.
struct FaultOutcome {
  std::size_t step = 0;
  std::uint64_t ends_so = 0;  // the number of continuations that end in `bad`
};

// From a number of positions between the first step and the cursor, heals all faults and continues `count` times,
// each time with a different order of the events that are due at about the same time.
Result<std::vector<FaultOutcome>> outcomes_of(sim::Timeline timeline, const Expression& bad,
                                              std::size_t places, std::uint64_t count,
                                              const ProgressCallback& progress_callback = {});

}  // namespace orrery::script
