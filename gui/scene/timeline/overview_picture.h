// Draws a whole branch as a thin strip that shows the amount of activity over time and the interval being viewed.
#pragma once

#include "gui/scene/base/picture.h"
#include "gui/scene/timeline/message_sequence_picture.h"
#include "sim/narration/branch_summary.h"

namespace orrery::scene {

// Maps timeline positions to x coordinates on the strip.
// requires: length > 0
struct OverviewScale {
  std::size_t length = 1;  // of the branch
  double width = 0;        // of the strip

  double x_of(std::size_t position) const;
  std::size_t position_at(double x) const;
};

Picture draw_overview(const narration::BranchSummary& branch_summary, std::size_t length,
                      StepRange seen, Size room);

}  // namespace orrery::scene
