// Draws the strip below the Raft logs, which shows what decides the next step: the copies that the leader counts of
// each entry, or else the two sides of a vote, of a consistency check or of a read's wait.
#pragma once

#include "gui/scene/base/canvas.h"
#include "gui/scene/debugger/log_window.h"

namespace orrery::scene {

// Its two heights, at a text size of 100 %.
inline constexpr double kLowVerdictStrip = 21;
inline constexpr double kTallVerdictStrip = 50;

// The logs' first column begins at `left`, and each is `step` wide.
void draw_log_verdict(Canvas& canvas, const Scene& scene, const LogWindow& window,
                      const Rect& strip, double left, double step);

}  // namespace orrery::scene
