#include "gui/qt/paint/icons.h"

#include <array>
#include <cstddef>

#include <QPixmap>
#include <QStringList>

#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

// Parses the tokens of an icon's outline.
class StrokeReader {
 public:
  explicit StrokeReader(std::string_view row) : tokens_(q(row).split(u' ')) {}

  QPainterPath read() {
    QPainterPath out;
    while (at_ + 1 < tokens_.size()) add(out);
    return out;
  }

 private:
  double number() { return tokens_.value(at_++).toDouble(); }

  QPointF point() {
    const double x = number();
    return {x, number()};
  }

  void add(QPainterPath& out) {
    const QString letter = tokens_.value(at_++);
    const QPointF first = point();
    if (letter == u"M"_s) {
      out.moveTo(first);
    } else if (letter == u"L"_s) {
      out.lineTo(first);
    } else if (letter == u"Q"_s) {
      out.quadTo(first, point());
    } else if (letter == u"C"_s) {
      const QPointF second = point();
      out.cubicTo(first, second, point());
    } else {
      const QPointF radii = point();
      out.addEllipse(first, radii.x(), radii.y());
    }
    if (tokens_.value(at_) != u"Z"_s) return;
    ++at_;
    out.closeSubpath();
  }

  QStringList tokens_;
  qsizetype at_ = 0;
};

std::array<QPainterPath, scene::kIcons> read_icons() {
  std::array<QPainterPath, scene::kIcons> out;
  for (std::size_t i = 0; i < out.size(); ++i) {
    out[i] = StrokeReader(scene::outline(static_cast<Icon>(i))).read();
  }
  return out;
}

}  // namespace

const QPainterPath& icon_path(Icon icon) {
  static const std::array<QPainterPath, scene::kIcons> paths = read_icons();
  return paths[static_cast<std::size_t>(icon)];
}

void paint_icon(QPainter& painter, Icon icon, const QRectF& square, const QColor& color,
                double width) {
  if (icon == Icon::None || square.width() <= 0) return;
  const double scale = square.width() / 16;
  painter.save();
  painter.setRenderHint(QPainter::Antialiasing);
  painter.translate(square.topLeft());
  painter.scale(scale, scale);
  if (is_solid(icon)) {
    painter.fillPath(icon_path(icon), color);
  } else {
    painter.strokePath(icon_path(icon),
                       QPen(color, width / scale, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
  }
  painter.restore();
}

QIcon widget_icon(Icon icon, const QColor& color) {
  constexpr int kSide = 32;
  QPixmap pixmap(kSide, kSide);
  pixmap.fill(Qt::transparent);
  QPainter painter(&pixmap);
  paint_icon(painter, icon, QRectF(0, 0, kSide, kSide), color, 3.2);
  painter.end();
  return QIcon(pixmap);
}

}  // namespace orrery::gui
