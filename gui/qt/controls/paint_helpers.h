// Provides helpers with which custom widgets paint text and circles.
#pragma once

#include <QPainter>

#include "gui/qt/paint/theme.h"

namespace orrery::gui {

struct TextLook {
  Face face;
  Color color;
};

// `flags` are those of QPainter::drawText. The painter's pen and font stay changed.
inline void paint_text(QPainter& painter, const Theme& theme, TextLook look, const QRectF& area,
                       int flags, const QString& text) {
  painter.setPen(theme.color(look.color));
  painter.setFont(theme.font(look.face));
  painter.drawText(area, flags, text);
}

// The painter's pen and brush stay changed, and antialiasing stays on.
inline void paint_circle(QPainter& painter, QPointF centre, double radius, const QBrush& fill,
                         const QPen& edge = Qt::NoPen) {
  painter.setRenderHint(QPainter::Antialiasing);
  painter.setPen(edge);
  painter.setBrush(fill);
  painter.drawEllipse(centre, radius, radius);
}

}  // namespace orrery::gui
