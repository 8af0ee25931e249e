// SvgDevice is a Qt paint device that writes SVG, keeping lines as vectors and text as text. A clip region is reduced
// to its bounding rectangle. QSvgGenerator would not do: in Qt 6.4, which Debian 12 has, it ignores clipping, so a
// scrolled panel would paint over its neighbors.
//   from: SVG 1.1
//   note: a gradient is replaced by its middle color.
#pragma once

#include <memory>

#include <QByteArray>
#include <QPaintDevice>
#include <QSize>

namespace orrery::gui {

class SvgEngine;

class SvgDevice : public QPaintDevice {
 public:
  explicit SvgDevice(QSize size);
  ~SvgDevice() override;

  // After painting.
  QByteArray svg() const;

  QPaintEngine* paintEngine() const override;

 protected:
  int metric(PaintDeviceMetric metric) const override;

 private:
  QSize size_;
  std::unique_ptr<SvgEngine> engine_;
};

}  // namespace orrery::gui
