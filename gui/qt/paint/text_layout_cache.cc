#include "gui/qt/paint/text_layout_cache.h"

#include <QFontMetricsF>

namespace orrery::gui {
namespace {

// More than all panels show at once.
constexpr qsizetype kMaxShaped = 20'000;

}  // namespace

// Leaked on purpose, because fonts must not be destroyed after the QApplication.
TextLayoutCache& TextLayoutCache::shared() {
  static auto* const all = new TextLayoutCache;
  return *all;
}

TextLayoutCache::Shaped& TextLayoutCache::find(const QFont& font, const QString& text) {
  const Key key{.font = font, .text = text};
  const auto known = known_.find(key);
  if (known != known_.end()) return *known;
  if (known_.size() >= kMaxShaped) known_.clear();
  const QFontMetricsF metrics(font);
  return *known_.insert(key,
                        {.width = metrics.horizontalAdvance(text), .height = metrics.height()});
}

double TextLayoutCache::width(const QFont& font, const QString& text) {
  return find(font, text).width;
}

void TextLayoutCache::draw(QPainter& painter, const QRectF& at, Qt::Alignment align,
                           Qt::TextElideMode elide, const QString& text) {
  const QFont& font = painter.font();
  const bool fits = width(font, text) <= at.width() + 0.5;
  QString shown = fits ? text : QFontMetricsF(font).elidedText(text, elide, at.width());
  Shaped& one = find(font, shown);
  if (!one.text) {
    // The text stays on one line even if it contains newlines.
    one.text.emplace(shown.replace(QLatin1Char('\n'), QLatin1Char(' ')));
    one.text->setTextFormat(Qt::PlainText);
    one.text->prepare({}, font);
  }
  double x = at.left();
  if ((align & Qt::AlignRight) != 0) x = at.right() - one.width;
  if ((align & Qt::AlignHCenter) != 0) x = at.center().x() - one.width / 2;
  double y = at.top();
  if ((align & Qt::AlignBottom) != 0) y = at.bottom() - one.height;
  if ((align & Qt::AlignVCenter) != 0) y = at.center().y() - one.height / 2;
  painter.drawStaticText(QPointF(x, y), *one.text);
}

}  // namespace orrery::gui
