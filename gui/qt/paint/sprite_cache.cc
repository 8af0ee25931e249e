#include "gui/qt/paint/sprite_cache.h"

#include <cmath>
#include <memory>

#include <QCache>
#include <QImage>
#include <QPaintEngine>
#include <QtMath>

#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {
namespace {

constexpr double kMaxSpritePixels = 160'000;
constexpr qsizetype kMaxCachedPixels = 4'000'000;

// Everything that a sprite's pixels depend on.
struct SpriteKey {
  Shape shape;     // moved to the origin by whole units
  QPointF offset;  // of that origin within its pixel
  double pixel_ratio = 1;
  Theme::Mode mode = Theme::Mode::Light;

  friend bool operator==(const SpriteKey&, const SpriteKey&) = default;

  // NOLINTNEXTLINE(readability-identifier-naming): QCache looks for this name
  friend std::size_t qHash(const SpriteKey& key, std::size_t seed) {
    const Shape& one = key.shape;
    return qHashMulti(seed, one.at.x(), one.at.y(), one.at.width(), one.at.height(),
                      qToUnderlying(one.fill), qToUnderlying(one.pen), one.angle, one.share);
  }
};

QPointF rounded_down(QPointF at) {
  return {std::floor(at.x()), std::floor(at.y())};
}

const QImage& sprite_of(const SpriteKey& key, QSizeF size, const Theme& theme,
                        ShapePainter rasterize) {
  static QCache<SpriteKey, QImage> sprites(kMaxCachedPixels);
  if (const QImage* known = sprites.object(key)) return *known;
  const QSize pixels(qCeil(size.width() * key.pixel_ratio) + 1,
                     qCeil(size.height() * key.pixel_ratio) + 1);
  auto sprite = std::make_unique<QImage>(pixels, QImage::Format_ARGB32_Premultiplied);
  sprite->setDevicePixelRatio(key.pixel_ratio);
  sprite->fill(Qt::transparent);
  QPainter painter(sprite.get());
  painter.translate(key.offset / key.pixel_ratio);
  rasterize(painter, key.shape, theme);
  painter.end();
  sprites.insert(key, sprite.release(), qsizetype{pixels.width()} * pixels.height());
  return *sprites.object(key);
}

}  // namespace

void paint_as_sprite(QPainter& painter, const Shape& shape, const QRectF& area, const Theme& theme,
                     ShapePainter rasterize) {
  const QTransform& to_pixels = painter.deviceTransform();
  const double ratio = to_pixels.m11();
  const QPointF origin = rounded_down(area.topLeft());
  const QSizeF size(area.right() - origin.x(), area.bottom() - origin.y());
  const bool is_small = size.width() * size.height() * ratio * ratio <= kMaxSpritePixels;
  const bool is_upright = !to_pixels.isRotating() && ratio > 0 && to_pixels.m22() == ratio;
  if (!is_small || !is_upright || painter.paintEngine()->type() != QPaintEngine::Raster) {
    return rasterize(painter, shape, theme);
  }
  const QPointF pixel = to_pixels.map(origin);
  SpriteKey key{shape, pixel - rounded_down(pixel), ratio, theme.mode()};
  key.shape.at = shape.at.translated(-plain(origin));
  key.shape.alpha = 1;
  key.shape.drained = 0;
  key.shape.part = -1;
  painter.setRenderHint(QPainter::Antialiasing, false);
  painter.drawImage(origin - key.offset / ratio, sprite_of(key, size, theme, rasterize));
}

}  // namespace orrery::gui
