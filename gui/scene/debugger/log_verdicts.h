// Draws the strip below the Raft logs, which shows what decides the next step: the copies that the leader counts of
// each entry, or else the two sides of a vote, of a consistency check or of a read's wait.
#pragma once

#include "gui/scene/base/canvas.h"
#include "gui/scene/debugger/log_marks.h"

namespace orrery::scene {

// Its two heights, at a text size of 100 %.
inline constexpr double kLowVerdictStrip = 21;
inline constexpr double kTallVerdictStrip = 46;

// `fact` is the last step's comparison, or else one that still stands. It may be null.
void draw_log_verdict(Canvas& canvas, const LogWindow& window, const LogGrid& grid,
                      const Rect& strip, const Comparison* fact);

// The candidate of the highest term. Null if there is none, if the cluster has a leader, or if a refusal is shown.
const LogRow* leading_candidate(const LogWindow& window);

}  // namespace orrery::scene
