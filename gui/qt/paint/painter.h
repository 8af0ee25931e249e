// Painter: puts a picture on whatever Qt can paint on.
//   used by: PicturePanel, Save picture, --render    uses: theme.h, pictures (picture.h)
#pragma once

#include <QPainter>

#include "gui/qt/paint/theme.h"
#include "gui/scene/base/picture.h"

namespace orrery::gui {

// Paints what touches `visible`; the painter's origin is the picture's.
void paint(QPainter& painter, const Picture& picture, const Theme& theme, const QRectF& visible);

}  // namespace orrery::gui
