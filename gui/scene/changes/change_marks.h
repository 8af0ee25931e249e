// Draws the marks that stand for a change in every view: a labeled tag, the ghost of what was removed, and an arrow
// from an item's old place to its new one.
#pragma once

#include <string>
#include <vector>

#include "gui/scene/base/canvas.h"
#include "gui/scene/changes/shown_changes.h"

namespace orrery::scene {

// The size of a tag with this label.
Size tag_size(const Canvas& canvas, const std::string& label);
// `color` is Bad for what failed or was lost, and otherwise Accent.
void draw_tag(Canvas& canvas, const Rect& at, const std::string& label, Color color);
// Draws a tag with the first of the labels that fits into `line`, centered as near to `x` as possible. It is an item
// with the first label as its name. Returns its area.
Rect draw_tag_near(Canvas& canvas, const Rect& line, double x,
                   const std::vector<std::string>& labels, Color color);

// A small disc with a check mark, for the corner of what counts or matches.
void draw_check_badge(Canvas& canvas, Point centre);

// Strikes out the text that was written last.
void strike_last_text(Canvas& canvas);
// A quadratic curve that bends toward `control`.
void draw_curved_arrow(Canvas& canvas, Point from, Point control, Point to);

}  // namespace orrery::scene
