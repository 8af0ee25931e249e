// PictureRaster keeps the pixels of a panel's last picture, and paints again only where the next one differs. A step
// changes few of a picture's shapes, and rasterizing all of them would take half of its time.
//   invariant: the pixels equal those of painting the whole picture on a card
#pragma once

#include <vector>

#include <QImage>
#include <QRegion>

#include "gui/qt/paint/theme.h"
#include "gui/scene/base/picture.h"

namespace orrery::gui {

class PictureRaster {
 public:
  // Brings image() up to date with the `visible` part of the picture, and returns how many shapes that painted.
  std::size_t update(const Picture& picture, const Theme& theme, const QRectF& visible,
                     double pixel_ratio);
  const QImage& image() const { return image_; }

 private:
  struct Frame {
    QRectF visible;
    double pixel_ratio = 0;
    Theme::Mode mode = Theme::Mode::Light;
    int text_size = 0;

    friend bool operator==(const Frame&, const Frame&) = default;
  };

  QRect pixels_of(const Shape& shape, const Theme& theme) const;
  QRegion changed_region(const std::vector<Shape>& next, const Theme& theme) const;
  std::size_t repaint(const QRegion& region, const Theme& theme);

  Frame frame_;
  std::vector<Shape> shapes_;  // the visible ones
  QImage image_;
  QImage scratch_;
};

}  // namespace orrery::gui
