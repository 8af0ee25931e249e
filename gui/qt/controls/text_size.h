// Scales the pixel sizes of controls by the user's text size.
#pragma once

#include <cmath>

#include <QRectF>

#include "gui/qt/paint/theme.h"

namespace orrery::gui {

inline double scaled(const Theme& theme, double pixels) {
  return pixels * theme.scale() / 100.0;
}

inline int whole(const Theme& theme, double pixels) {
  return static_cast<int>(std::lround(scaled(theme, pixels)));
}

inline QRectF square_at(QPointF centre, double side) {
  return {centre.x() - side / 2, centre.y() - side / 2, side, side};
}

}  // namespace orrery::gui
