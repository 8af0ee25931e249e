// Scrolls the lists and the code of the Source layout.
#pragma once

#include "gui/scene/base/canvas.h"

namespace orrery::scene {

// Sets up the gestures of a list that scrolls by rows, three for each notch of the wheel, and draws its scroll bar.
// Returns the first row to show: `requested_row`, within the limits.
std::size_t scroll_list(Canvas& canvas, const Rect& area, std::int64_t requested_row,
                        std::size_t visible, std::size_t total);

}  // namespace orrery::scene
