#include "gui/qt/paint/painter.h"

#include <algorithm>
#include <cmath>

#include "gui/qt/paint/font_measurer.h"
#include "gui/qt/paint/icons.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/paint/sprite_cache.h"
#include "gui/qt/paint/text_layout_cache.h"

namespace orrery::gui {
namespace {

constexpr double kThick = 2.5;  // lines of this width have round ends

Qt::Alignment flags(Align align) {
  switch (align) {
    case Align::Left: break;
    case Align::Centre: return Qt::AlignHCenter | Qt::AlignVCenter;
    case Align::Right: return Qt::AlignRight | Qt::AlignVCenter;
  }
  return Qt::AlignLeft | Qt::AlignVCenter;
}

void paint_text_shape(QPainter& painter, const Shape& shape, const Theme& theme) {
  const FontMeasurer& faces = font_measurer(theme.scale());
  painter.setPen(theme.color(shape.pen));
  if (painter.font() != faces.font(shape.face)) painter.setFont(faces.font(shape.face));
  TextLayoutCache::shared().draw(painter, q(shape.at), flags(shape.align),
                                 shape.cut == Elision::Middle ? Qt::ElideMiddle : Qt::ElideRight,
                                 q(shape.text));
}

void set_tools(QPainter& painter, const Shape& shape, const Theme& theme) {
  if (shape.pen == Color::None) {
    painter.setPen(Qt::NoPen);
  } else {
    QPen pen(theme.color(shape.pen), shape.width);
    const bool thick = shape.width >= kThick && shape.kind == Shape::Kind::Line;
    if (thick || shape.kind == Shape::Kind::Arc) pen.setCapStyle(Qt::RoundCap);
    if (shape.dashed) pen.setDashPattern({3, 3});
    if (shape.dotted) {
      pen.setCapStyle(Qt::RoundCap);
      pen.setDashPattern({0.01, 2.4});
    }
    painter.setPen(pen);
  }
  painter.setBrush(shape.fill == Color::None ? QBrush(Qt::NoBrush)
                                             : QBrush(theme.color(shape.fill)));
}

// Boxes are drawn on pixel centres, so that a line of one pixel is one pixel.
QRectF crisp(const Rect& at) {
  return QRectF(std::floor(at.x()) + 0.5, std::floor(at.y()) + 0.5, std::round(at.width()),
                std::round(at.height()));
}

void paint_round(QPainter& painter, const Shape& shape) {
  const double radius = std::min({shape.radius, shape.at.width() / 2, shape.at.height() / 2});
  const QRectF at = shape.pen == Color::None ? q(shape.at) : crisp(shape.at);
  painter.drawRoundedRect(at, radius, radius);
}

void paint_turned_icon(QPainter& painter, const Shape& shape, const Theme& theme) {
  const Point centre = shape.at.centre();
  painter.save();
  painter.translate(q(centre));
  painter.rotate(shape.angle);
  paint_icon(painter, shape.icon, q(shape.at.translated(-centre)), theme.color(shape.pen),
             shape.width);
  painter.restore();
}

void rasterize_shape(QPainter& painter, const Shape& shape, const Theme& theme) {
  if (shape.kind != Shape::Kind::Text) set_tools(painter, shape, theme);
  painter.setRenderHint(QPainter::Antialiasing, shape.kind != Shape::Kind::Box);
  switch (shape.kind) {
    case Shape::Kind::Box:
      if (shape.pen == Color::None) {
        painter.fillRect(q(shape.at), theme.color(shape.fill));
      } else {
        painter.drawRect(crisp(shape.at));
      }
      break;
    case Shape::Kind::Round: paint_round(painter, shape); break;
    case Shape::Kind::Ellipse: painter.drawEllipse(q(shape.at)); break;
    case Shape::Kind::Line:
      painter.drawLine(q(shape.at.top_left()), q(shape.at.bottom_right()));
      break;
    case Shape::Kind::Arc:
      painter.drawArc(q(shape.at), 90 * 16, -static_cast<int>(shape.share * 360 * 16));
      break;
    case Shape::Kind::Text: paint_text_shape(painter, shape, theme); break;
    case Shape::Kind::Icon: paint_turned_icon(painter, shape, theme); break;
  }
}

void paint_shape(QPainter& painter, const Shape& shape, const Theme& theme) {
  // A box is only filled, and how glyphs are blended depends on their background.
  if (shape.kind == Shape::Kind::Box || shape.kind == Shape::Kind::Text) {
    return rasterize_shape(painter, shape, theme);
  }
  paint_as_sprite(painter, shape, painted_area(shape, theme), theme, rasterize_shape);
}

// Paints a shape in mid-animation, faded or partly drained.
void paint_passing(QPainter& painter, const Shape& shape, const Theme& theme) {
  if (shape.alpha <= 0 || shape.drained >= 1) return;
  painter.save();
  painter.setOpacity(shape.alpha);
  if (shape.drained > 0) {
    const Rect whole = shape.at.adjusted(-shape.width, -shape.width, shape.width, shape.width);
    painter.setClipRect(q(whole.adjusted(0, whole.height() * shape.drained, 0, 0)));
  }
  paint_shape(painter, shape, theme);
  painter.restore();
}

}  // namespace

QRectF painted_area(const Shape& shape, const Theme& theme) {
  const QRectF at = q(shape.at).normalized();
  if (shape.kind == Shape::Kind::Text) {
    // A line is centered in its rectangle, even in one that is too low for it.
    const double size = scene::type_of(shape.face).pixels * theme.scale() / 100.0;
    return {at.left() - size / 2, at.center().y() - size, at.width() + size, 2 * size};
  }
  // The corners of a turned icon leave its square.
  const double margin = shape.width + 2 + (shape.kind == Shape::Kind::Icon ? at.width() / 4 : 0);
  return at.adjusted(-margin, -margin, margin, margin);
}

void paint(QPainter& painter, const Shape& shape, const Theme& theme) {
  if (shape.alpha < 1 || shape.drained > 0) return paint_passing(painter, shape, theme);
  paint_shape(painter, shape, theme);
}

void paint(QPainter& painter, const Picture& picture, const Theme& theme, const QRectF& visible) {
  for (const Shape& shape : picture.shapes) {
    if (painted_area(shape, theme).intersects(visible)) paint(painter, shape, theme);
  }
}

}  // namespace orrery::gui
