#include "gui/qt/paint/svg_device.h"

#include <QBuffer>
#include <QFontInfo>
#include <QPaintEngine>
#include <QPainter>
#include <QPainterPath>

#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kDotsPerInch = 96;

QString colour_attributes(const char* what, const QColor& colour) {
  QString out = u" %1=\"%2\""_s.arg(q(what), colour.name());
  if (colour.alpha() != 255)
    out += u" %1-opacity=\"%2\""_s.arg(q(what)).arg(static_cast<double>(colour.alphaF()));
  return out;
}

QColor colour_of(const QBrush& brush) {
  if (brush.gradient() == nullptr) return brush.color();
  const QGradientStops stops = brush.gradient()->stops();
  return stops.isEmpty() ? brush.color() : stops.at(stops.size() / 2).second;
}

QString path_data(const QPainterPath& path) {
  QString out;
  for (int i = 0; i < path.elementCount(); ++i) {
    const QPainterPath::Element at = path.elementAt(i);
    switch (at.type) {
      case QPainterPath::MoveToElement: out += u"M"_s; break;
      case QPainterPath::LineToElement: out += u"L"_s; break;
      case QPainterPath::CurveToElement: out += u"C"_s; break;
      case QPainterPath::CurveToDataElement: out += u" "_s; break;
    }
    out += u"%1 %2"_s.arg(at.x).arg(at.y);
  }
  return out;
}

}  // namespace

class SvgEngine : public QPaintEngine {
 public:
  SvgEngine()
      : QPaintEngine(AllFeatures & ~PaintEngineFeatures(PatternBrush | PerspectiveTransform |
                                                        ConicalGradientFill | PorterDuff)) {}

  bool begin(QPaintDevice* /*device*/) override { return true; }

  bool end() override {
    close_clip();
    return true;
  }

  Type type() const override { return User; }

  void updateState(const QPaintEngineState& painter_state) override {
    const DirtyFlags changed = painter_state.state();
    if ((changed & DirtyTransform) != 0) transform_ = painter_state.transform();
    if ((changed & DirtyPen) != 0) pen_ = painter_state.pen();
    if ((changed & DirtyBrush) != 0) brush_ = painter_state.brush();
    if ((changed & DirtyOpacity) != 0) opacity_ = painter_state.opacity();
  }

  void drawPath(const QPainterPath& path) override {
    add(u"<path d=\"%1\"%2%3/>"_s.arg(path_data(path), fill_attributes(), stroke_attributes()));
  }

  void drawPolygon(const QPointF* points, int count, PolygonDrawMode mode) override {
    QPainterPath path;
    if (count > 0) path.moveTo(points[0]);
    for (int i = 1; i < count; ++i) path.lineTo(points[i]);
    const bool is_open = mode == PolylineMode;
    if (!is_open) path.closeSubpath();
    add(u"<path d=\"%1\"%2%3/>"_s.arg(
        path_data(path), is_open ? u" fill=\"none\""_s : fill_attributes(), stroke_attributes()));
  }

  void drawPixmap(const QRectF& at, const QPixmap& pixmap, const QRectF& part) override {
    drawImage(at, pixmap.toImage(), part, Qt::AutoColor);
  }

  void drawImage(const QRectF& at, const QImage& image, const QRectF& part,
                 Qt::ImageConversionFlags /*flags*/) override {
    QByteArray bytes;
    QBuffer buffer(&bytes);
    buffer.open(QIODevice::WriteOnly);
    image.copy(part.toAlignedRect()).save(&buffer, "PNG");
    add(u"<image x=\"%1\" y=\"%2\" width=\"%3\" height=\"%4\" preserveAspectRatio=\"none\" "
        u"xlink:href=\"data:image/png;base64,%5\"/>"_s.arg(at.x())
            .arg(at.y())
            .arg(at.width())
            .arg(at.height())
            .arg(QString::fromLatin1(bytes.toBase64())));
  }

  void drawTextItem(const QPointF& at, const QTextItem& item) override {
    const QFont font = item.font();
    const double size = QFontInfo(font).pixelSize();
    add(u"<text x=\"%1\" y=\"%2\" font-family=\"%3\" font-size=\"%4\" font-weight=\"%5\"%6%7 "
        u"xml:space=\"preserve\">%8</text>"_s.arg(at.x())
            .arg(at.y())
            .arg(font.family().toHtmlEscaped())
            .arg(size)
            .arg(static_cast<int>(font.weight()))
            .arg(font.italic() ? u" font-style=\"italic\""_s : QString())
            .arg(colour_attributes("fill", pen_.color()), legible(item.text())));
  }

  const QString& body() const { return body_; }

 private:
  // XML does not allow control characters, even escaped.
  static QString legible(const QString& text) {
    QString out = text.toHtmlEscaped();
    for (QChar& one : out) {
      if (one.unicode() < 0x20) one = u' ';
    }
    return out;
  }

  QString fill_attributes() const {
    if (brush_.style() == Qt::NoBrush) return u" fill=\"none\""_s;
    return colour_attributes("fill", colour_of(brush_));
  }

  QString stroke_attributes() const {
    if (pen_.style() == Qt::NoPen) return {};
    const double width = pen_.widthF() == 0 ? 1 : pen_.widthF();
    QString out = colour_attributes("stroke", pen_.color()) + u" stroke-width=\"%1\""_s.arg(width);
    if (pen_.style() == Qt::SolidLine) return out;
    QStringList dashes;
    for (const double one : pen_.dashPattern()) dashes << QString::number(one * width);
    return out + u" stroke-dasharray=\"%1\""_s.arg(dashes.join(u' '));
  }

  void close_clip() {
    if (!clip_.isNull()) body_ += u"</g>\n"_s;
    clip_ = {};
  }

  // The intersection of the widget's and the painter's clip, in device coordinates.
  QRectF clip_now() const {
    QRectF out = systemClip().isEmpty() ? QRectF() : QRectF(systemClip().boundingRect());
    const QPainter* const by = painter();
    if (by == nullptr || !by->hasClipping()) return out;
    const QRectF own = transform_.mapRect(by->clipBoundingRect());
    return out.isNull() ? own : out.intersected(own);
  }

  void add(const QString& element) {
    const QRectF clip = clip_now();
    if (clip != clip_) {
      close_clip();
      clip_ = clip;
      if (!clip.isNull()) {
        ++clips_;
        body_ +=
            u"<clipPath id=\"c%1\"><rect x=\"%2\" y=\"%3\" width=\"%4\" height=\"%5\"/>"
            u"</clipPath><g clip-path=\"url(#c%1)\">\n"_s.arg(clips_)
                .arg(clip.x())
                .arg(clip.y())
                .arg(clip.width())
                .arg(clip.height());
      }
    }
    QString place;
    if (!transform_.isIdentity()) {
      place = u" transform=\"matrix(%1 %2 %3 %4 %5 %6)\""_s.arg(transform_.m11())
                  .arg(transform_.m12())
                  .arg(transform_.m21())
                  .arg(transform_.m22())
                  .arg(transform_.dx())
                  .arg(transform_.dy());
    }
    if (opacity_ < 1) place += u" opacity=\"%1\""_s.arg(opacity_);
    body_ += place.isEmpty() ? element : QString(u"<g%1>"_s.arg(place) + element + u"</g>"_s);
    body_ += u'\n';
  }

  QString body_;
  QTransform transform_;
  QPen pen_;
  QBrush brush_;
  double opacity_ = 1;
  QRectF clip_;  // of the group that is open; null = none is
  int clips_ = 0;
};

SvgDevice::SvgDevice(QSize size) : size_(size), engine_(std::make_unique<SvgEngine>()) {}

SvgDevice::~SvgDevice() = default;

QPaintEngine* SvgDevice::paintEngine() const {
  return engine_.get();
}

QByteArray SvgDevice::svg() const {
  const QString head =
      u"<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<svg xmlns=\"http://www.w3.org/2000/svg\" "
      u"xmlns:xlink=\"http://www.w3.org/1999/xlink\" width=\"%1\" height=\"%2\" "
      u"viewBox=\"0 0 %1 %2\">\n"_s.arg(size_.width())
          .arg(size_.height());
  return (head + engine_->body() + u"</svg>\n"_s).toUtf8();
}

int SvgDevice::metric(PaintDeviceMetric metric) const {
  constexpr double kInch = 25.4;  // units: millimetres
  // Switch on an int, because later Qt versions add metrics, which the base class handles.
  switch (int{metric}) {
    case PdmWidth: return size_.width();
    case PdmHeight: return size_.height();
    case PdmWidthMM: return qRound(size_.width() * kInch / kDotsPerInch);
    case PdmHeightMM: return qRound(size_.height() * kInch / kDotsPerInch);
    case PdmNumColors: return 0;
    case PdmDepth: return 32;
    case PdmDpiX:
    case PdmDpiY:
    case PdmPhysicalDpiX:
    case PdmPhysicalDpiY: return kDotsPerInch;
    case PdmDevicePixelRatio: return 1;
    case PdmDevicePixelRatioScaled: return static_cast<int>(devicePixelRatioFScale());
    default: return QPaintDevice::metric(metric);
  }
}

}  // namespace orrery::gui
