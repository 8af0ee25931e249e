// Keeps the pixels of small antialiased shapes. The same boxes, arrows and icons recur all over a picture and in every
// frame, and copying one is several times cheaper than rasterizing it.
//   requires: called on the GUI thread
#pragma once

#include <QPainter>

#include "gui/qt/paint/theme.h"
#include "gui/scene/base/picture.h"

namespace orrery::gui {

using ShapePainter = void (*)(QPainter& painter, const Shape& shape, const Theme& theme);

// Paints the shape, which stays within `area`, from its cached pixels. It calls `rasterize` to get them, and also for a
// large shape and for a device without pixels.
void paint_as_sprite(QPainter& painter, const Shape& shape, const QRectF& area, const Theme& theme,
                     ShapePainter rasterize);

}  // namespace orrery::gui
