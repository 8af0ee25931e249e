// Decides how far one click on Step or Back goes, so that it always shows something. A run of equal events, such as a
// watch's backlog, is one click. If no event is coming, a click lets only one heartbeat interval pass, because timers
// such as a lease's must not run out unseen. The console's step sizes have their own stops (step_granularity.h).
#pragma once

#include <cstddef>

#include "narration/branch_summary.h"
#include "narration/step_granularity.h"
#include "sim/timeline.h"

namespace orrery::gui {

// The steps that count as events.
struct StepSize {
  narration::Rank limit = narration::Rank::Story;
  bool stops_at_changes = false;
};

struct StepPlan {
  std::size_t steps = 0;   // at the tip, without the replies of external nodes, as `step N` counts
  std::size_t events = 0;  // how many equal ones it passes; 0 if none is coming
};

// requires: the cursor is at the tip
StepPlan plan_new_steps(const sim::Timeline& timeline, const sim::ExternalNodeInterface& programs,
                        StepSize size);
// The next stop after `position`, and the last one before it.
std::size_t recorded_stop_after(const narration::BranchSummary& summary, std::size_t position,
                                StepSize size);
std::size_t recorded_stop_before(const narration::BranchSummary& summary, std::size_t position,
                                 StepSize size);
StepPlan plan_forward(const sim::Timeline& timeline, const narration::BranchSummary& summary,
                      StepSize size);
// requires: the summary has reached the cursor, which is not at 0
StepPlan plan_back(const sim::Timeline& timeline, const narration::BranchSummary& summary,
                   StepSize size);

}  // namespace orrery::gui
