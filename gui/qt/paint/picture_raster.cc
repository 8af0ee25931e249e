#include "gui/qt/paint/picture_raster.h"

#include <algorithm>
#include <cmath>
#include <cstring>
#include <utility>

#include <QtMath>

#include "gui/qt/paint/painter.h"

namespace orrery::gui {
namespace {

// Changes are rounded to tiles, which keeps their region simple.
constexpr int kRasterTile = 8;  // units: device pixels

QRect whole_tiles(const QRect& area) {
  const auto tile_start = [](int at) { return at - at % kRasterTile; };
  return {QPoint(tile_start(area.left()), tile_start(area.top())),
          QPoint(tile_start(area.right()) + kRasterTile - 1,
                 tile_start(area.bottom()) + kRasterTile - 1)};
}

// Whether `holds` is true of a piece of the shape. A long slanted line touches little of the rectangle around it.
template <class Condition>
bool any_piece(const Shape& shape, Condition holds) {
  constexpr double kPiece = 24;
  constexpr double kMaxPieces = 64;
  const Rect& at = shape.at;
  const double slant = std::min(std::abs(at.width()), std::abs(at.height()));
  if (shape.kind != Shape::Kind::Line || slant <= kPiece) return holds(shape);
  const int count = qCeil(std::min(slant / kPiece, kMaxPieces));
  const Point way(at.width() / count, at.height() / count);
  Shape piece = shape;
  for (int i = 0; i < count; ++i) {
    piece.at = Rect(at.x() + way.x() * i, at.y() + way.y() * i, way.x(), way.y());
    if (holds(piece)) return true;
  }
  return false;
}

void copy_pixels(const QImage& from, const QRect& area, QImage& to) {
  constexpr qsizetype kPixelBytes = sizeof(QRgb);
  const qsizetype left = area.left() * kPixelBytes;
  for (int y = area.top(); y <= area.bottom(); ++y) {
    std::memcpy(to.scanLine(y) + left, from.constScanLine(y) + left,
                static_cast<std::size_t>(area.width() * kPixelBytes));
  }
}

}  // namespace

std::size_t PictureRaster::update(const Picture& picture, const Theme& theme, const QRectF& visible,
                                  double pixel_ratio) {
  std::vector<Shape> next;
  next.reserve(shapes_.size());
  for (const Shape& shape : picture.shapes) {
    // A shape looks the same whatever its part's index is.
    if (painted_area(shape, theme).intersects(visible)) next.emplace_back(shape).part = -1;
  }
  const Frame frame{visible, pixel_ratio, theme.mode(), theme.scale()};
  const bool is_same_frame = std::exchange(frame_, frame) == frame;
  const QSize size(qCeil(visible.width() * pixel_ratio), qCeil(visible.height() * pixel_ratio));
  for (QImage* one : {&image_, &scratch_}) {
    if (one->size() != size) *one = QImage(size, QImage::Format_RGB32);
    one->setDevicePixelRatio(pixel_ratio);
  }
  const QRegion changed = is_same_frame ? changed_region(next, theme) : QRegion(image_.rect());
  shapes_ = std::move(next);
  return changed.isEmpty() ? 0 : repaint(changed, theme);
}

QRect PictureRaster::pixels_of(const Shape& shape, const Theme& theme) const {
  const QRectF area = painted_area(shape, theme).translated(-frame_.visible.topLeft());
  const double ratio = frame_.pixel_ratio;
  return QRectF(area.topLeft() * ratio, area.size() * ratio)
      .intersected(image_.rect())
      .toAlignedRect();
}

// Later shapes cover earlier ones, so only shapes that both pictures have in the same order count as unchanged.
QRegion PictureRaster::changed_region(const std::vector<Shape>& next, const Theme& theme) const {
  // Bounds the work for unrelated pictures, and the damage of matching a shape that has moved far up the list.
  constexpr std::size_t kLookAhead = 96;
  QRegion out;
  const auto add = [&](const Shape& shape) {
    any_piece(shape, [&](const Shape& piece) {
      out += whole_tiles(pixels_of(piece, theme));
      return false;
    });
  };
  std::size_t old = 0;
  for (const Shape& shape : next) {
    const std::size_t end = std::min(shapes_.size(), old + kLookAhead);
    std::size_t match = old;
    while (match < end && shapes_[match] != shape) ++match;
    if (match == end) {
      add(shape);
      continue;
    }
    for (; old < match; ++old) add(shapes_[old]);
    ++old;
  }
  for (; old < shapes_.size(); ++old) add(shapes_[old]);
  return out & image_.rect();
}

// Qt may rasterize a clipped line differently, so shapes are painted whole and the region is copied from them.
std::size_t PictureRaster::repaint(const QRegion& region, const Theme& theme) {
  QPainter painter(&scratch_);
  const double ratio = frame_.pixel_ratio;
  for (const QRect& tiles : region) {
    const QRectF area = tiles.adjusted(-1, -1, 1, 1);
    painter.fillRect(QRectF(area.topLeft() / ratio, area.size() / ratio), theme.color(Color::Card));
  }
  painter.translate(-frame_.visible.topLeft());
  const auto is_in_region = [&](const Shape& piece) {
    return region.intersects(pixels_of(piece, theme));
  };
  std::size_t painted = 0;
  for (const Shape& shape : shapes_) {
    if (!any_piece(shape, is_in_region)) continue;
    paint(painter, shape, theme);
    ++painted;
  }
  painter.end();
  for (const QRect& area : region) copy_pixels(scratch_, area, image_);
  return painted;
}

}  // namespace orrery::gui
