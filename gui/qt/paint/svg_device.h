// SvgDevice: whatever can be painted, as SVG: lines stay lines, and words stay words.
//   used by: MainWindow (Save picture)    uses: Qt
//   ideas:   a painter's engine that writes elements instead of pixels. Clips are kept as the rectangles around them.
//   from: SVG 1.1
//   note:    a gradient becomes the colour in its middle.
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
