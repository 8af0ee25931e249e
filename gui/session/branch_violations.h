// BranchViolations finds the violations of a whole branch, so that the timeline can flag those after the cursor too.
//   requires: one BranchViolations per timeline
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "script/console/interpreter.h"

namespace orrery::gui {

class BranchViolations {
 public:
  // The steps after the cursor that have not been checked.
  std::size_t steps_left(const sim::Timeline& timeline) const;
  // Checks up to `max_steps` of them. requires: the run's own log has reached the cursor
  void check(const script::Interpreter& run, std::size_t max_steps);
  // Whether the last check() stopped before the end of the branch.
  bool is_under_way() const { return log_.has_value(); }
  // The first violation of each invariant, among the steps of the current branch that have been checked.
  std::vector<script::Finding> first_findings(const sim::Timeline& timeline) const;

 private:
  std::size_t checked_until(const sim::Timeline& timeline) const;

  // A copy, because the run's own log keeps its checkpoints near the step that it was last asked about.
  std::optional<script::ViolationLog> log_;
  sim::BranchId branch_ = 0;
  std::size_t checked_ = 0;
  Sequence<script::Finding> findings_;
};

}  // namespace orrery::gui
