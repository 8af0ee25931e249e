// A timeline never discards a step, so an edit builds a new one. It has the same branches under the same names, and
// takes each one's steps from the old timeline or from a new run of its lines.
#pragma once

#include <cstddef>
#include <vector>

#include "script/console/interpreter.h"

namespace orrery::scenario {

using BranchOrigins = std::vector<script::Interpreter::BranchOrigin>;

// Where a branch was started. For as long as an edit makes its parent differ before that, it forks earlier, or from a
// sibling that has the parent's old steps.
struct BranchStart {
  sim::BranchId parent = 0;
  std::size_t fork = 0;
};

// How many steps two branches have in common, which may be of different runs.
std::size_t common_steps(const sim::Timeline& a, sim::BranchId of_a, const sim::Timeline& b,
                         sim::BranchId of_b);

// The cursor is at the end of the branch that is current in `old`. Errors: Budget, or a step is not possible.
Result<sim::Timeline> rebuilt(const sim::Timeline& old, const sim::WorldConfig& config,
                              const BranchOrigins& origins, const std::vector<BranchStart>& starts,
                              const ProgressCallback& progress);

}  // namespace orrery::scenario
