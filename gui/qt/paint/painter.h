// Paints a Picture on any Qt paint device.
#pragma once

#include <QPainter>

#include "gui/qt/paint/theme.h"
#include "gui/scene/base/picture.h"

namespace orrery::gui {

// Paints what touches `visible`; the painter's origin is the picture's.
void paint(QPainter& painter, const Picture& picture, const Theme& theme, const QRectF& visible);

}  // namespace orrery::gui
