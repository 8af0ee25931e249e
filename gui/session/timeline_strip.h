// Draws the timeline of the open run for both front ends, with the user's marks and the violated invariants.
#pragma once

#include "gui/scene/timeline/key_events_line.h"

namespace orrery::gui {

class Controller;

// Like the Invariants panel, it shows the violations up to the cursor.
scene::Picture draw_timeline(const Controller& controller, const scene::Scene& scene);
std::size_t position_on_timeline(const Controller& controller, double x, double width);

}  // namespace orrery::gui
