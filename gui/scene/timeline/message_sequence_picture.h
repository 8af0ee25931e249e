// Draws a message sequence diagram with one line per member and client, highlighting the causes and effects of the
// step at the cursor.
#pragma once

#include "gui/scene/base/scene.h"
#include "gui/scene/timeline/message_sequence.h"
#include "sim/narration/branch_summary.h"
#include "sim/narration/narration.h"

namespace orrery::scene {

// A stretch of a branch.
struct StepRange {
  std::size_t from = 0;
  std::size_t to = 0;
};

// An interval with a given number of narrated steps, two thirds of them before the cursor.
StepRange stretch_around(const narration::BranchSummary& branch_summary, std::size_t position,
                         std::size_t told);

// `tone`: of the step at the cursor.
Picture draw_traffic(const Traffic& traffic, std::size_t now, const Scene& scene,
                     narration::Tone tone = narration::Tone::Neutral);

}  // namespace orrery::scene
