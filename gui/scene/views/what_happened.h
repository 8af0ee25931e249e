// Draws the list "What happened" of side by side: the rows of two runs, with those that differ marked. Equal rows are
// folded as far as the room requires.
#pragma once

#include "gui/scene/base/canvas.h"
#include "gui/scene/views/side_by_side_view.h"

namespace orrery::scene {

// The height that shows this many rows. A single one goes without the heading.
double what_happened_height(const Scene& scene, std::size_t rows);

// `area` has the canvas's width. A list that has the panel to itself scrolls. Below a view, it links to that one.
// requires: scene.other_run
void draw_what_happened(Canvas& canvas, const Scene& scene, const Rect& area, bool is_alone);

}  // namespace orrery::scene
