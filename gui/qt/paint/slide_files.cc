#include "gui/qt/paint/slide_files.h"

#include <QBuffer>
#include <QImage>
#include <QPdfWriter>

#include "gui/qt/paint/painter.h"

namespace orrery::gui {
namespace {

void paint_slide(QPainter& painter, const Picture& picture, const Theme& theme) {
  const QRectF all(QPointF(), q(picture.size));
  painter.fillRect(all, theme.color(Color::Card));
  paint(painter, picture, theme, all);
}

}  // namespace

std::string slides_as_pdf(const std::vector<ExportedSlide>& slides, const Theme& theme,
                          const QString& title) {
  constexpr int kPixelsPerInch = 96;
  QBuffer bytes;
  bytes.open(QIODevice::WriteOnly);
  QPdfWriter document(&bytes);
  document.setTitle(title);
  document.setResolution(kPixelsPerInch);
  QPainter painter;
  for (const ExportedSlide& slide : slides) {
    const QPageSize size(q(slide.picture.size) / kPixelsPerInch, QPageSize::Inch, {},
                         QPageSize::ExactMatch);
    document.setPageLayout(QPageLayout(size, QPageLayout::Portrait, {}));
    painter.isActive() ? document.newPage() : painter.begin(&document);
    paint_slide(painter, slide.picture, theme);
  }
  painter.end();
  return bytes.data().toStdString();
}

std::vector<ExportedFile> slides_as_png(const std::vector<ExportedSlide>& slides,
                                        const Theme& theme) {
  constexpr int kSharpness = 2;
  std::vector<ExportedFile> out;
  for (const ExportedSlide& slide : slides) {
    QImage image(q(slide.picture.size).toSize() * kSharpness, QImage::Format_RGB32);
    image.setDevicePixelRatio(kSharpness);
    QPainter painter(&image);
    paint_slide(painter, slide.picture, theme);
    painter.end();
    QBuffer bytes;
    image.save(&bytes, "PNG");
    out.push_back({slide.file_stem + ".png", bytes.data().toStdString()});
  }
  return out;
}

}  // namespace orrery::gui
