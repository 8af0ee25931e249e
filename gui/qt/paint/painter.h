// Paints a Picture on any Qt paint device.
#pragma once

#include <QPainter>

#include "gui/qt/paint/theme.h"
#include "gui/scene/base/picture.h"

namespace orrery::gui {

// Paints what touches `visible`; the painter's origin is the picture's.
void paint(QPainter& painter, const Picture& picture, const Theme& theme, const QRectF& visible);
void paint(QPainter& painter, const Shape& shape, const Theme& theme);
// Contains every pixel that painting the shape can change.
QRectF painted_area(const Shape& shape, const Theme& theme);

}  // namespace orrery::gui
