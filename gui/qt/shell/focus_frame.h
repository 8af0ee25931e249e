// Shows a user of the keyboard which part of the window has the focus.
#pragma once

#include <QWidget>

#include "gui/qt/paint/theme.h"

namespace orrery::gui {

// Draws a frame along the edge of `part` until the focus leaves it. The frame is a child named "focus-frame".
void frame_while_focused(QWidget* part, const Theme* theme);

}  // namespace orrery::gui
