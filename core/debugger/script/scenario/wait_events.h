// WaitEvents finds the events at the end of a wait, counted from the wait's beginning. Each press of Step makes the
// last wait a little longer, so it keeps its counters, and then replays only the new steps.
//   requires: one WaitEvents for one timeline
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "script/faults/step_events.h"

namespace orrery::scenario {

class WaitEvents {
 public:
  // Those of the step that leads to `end`, the most telling first. requires: begin < end
  const std::vector<script::StepEvent>& at(const sim::Timeline& timeline, std::size_t begin,
                                           std::size_t end);
  // The time that the last wait has taken.
  Nanos duration() const { return Nanos(at_end_->world().now() - at_begin_->world().now()); }

 private:
  sim::BranchId branch_ = 0;
  std::optional<script::EventCounter> at_begin_;
  std::optional<script::EventCounter> at_end_;
  std::vector<script::StepEvent> events_;
};

}  // namespace orrery::scenario
