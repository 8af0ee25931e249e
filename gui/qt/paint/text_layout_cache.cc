#include "gui/qt/paint/text_layout_cache.h"

#include <algorithm>

namespace orrery::gui {
namespace {

// More than all panels show at once.
constexpr qsizetype kMaxShaped = 8'000;  // in one font
constexpr std::size_t kMaxFonts = 64;

}  // namespace

// Leaked on purpose, because fonts must not be destroyed after the QApplication.
TextLayoutCache& TextLayoutCache::shared() {
  static auto* const all = new TextLayoutCache;
  return *all;
}

TextLayoutCache::KnownFont& TextLayoutCache::find(const QFont& font) {
  const auto known = std::ranges::find_if(fonts_, [&](const KnownFont& one) {
    return one.font.pixelSize() == font.pixelSize() && one.font == font;
  });
  if (known != fonts_.end()) {
    fonts_.splice(fonts_.begin(), fonts_, known);
  } else {
    if (fonts_.size() == kMaxFonts) fonts_.pop_back();
    fonts_.push_front({.font = font, .metrics = QFontMetricsF(font), .texts = {}});
  }
  return fonts_.front();
}

TextLayoutCache::Shaped& TextLayoutCache::find(KnownFont& font, const QString& text) {
  const auto known = font.texts.find(text);
  if (known != font.texts.end()) return *known;
  if (font.texts.size() >= kMaxShaped) font.texts.clear();
  return *font.texts.insert(text, {.width = font.metrics.horizontalAdvance(text)});
}

double TextLayoutCache::width(const QFont& font, const QString& text) {
  return find(find(font), text).width;
}

void TextLayoutCache::draw(QPainter& painter, const QRectF& at, Qt::Alignment align,
                           Qt::TextElideMode elide, const QString& text) {
  KnownFont& font = find(painter.font());
  Shaped& whole = find(font, text);
  const bool fits = whole.width <= at.width() + 0.5;
  if (!fits && (whole.elided_width != at.width() || whole.elided_mode != elide)) {
    whole.elided_width = at.width();
    whole.elided_mode = elide;
    whole.elided = font.metrics.elidedText(text, elide, at.width());
  }
  QString shown = fits ? text : whole.elided;
  Shaped& one = fits ? whole : find(font, shown);
  if (!one.text) {
    // The text stays on one line even if it contains newlines. Painting lays it out, even after prepare().
    one.text.emplace(shown.replace(QLatin1Char('\n'), QLatin1Char(' ')));
    one.text->setTextFormat(Qt::PlainText);
  }
  const double height = font.metrics.height();
  double x = at.left();
  if ((align & Qt::AlignRight) != 0) x = at.right() - one.width;
  if ((align & Qt::AlignHCenter) != 0) x = at.center().x() - one.width / 2;
  double y = at.top();
  if ((align & Qt::AlignBottom) != 0) y = at.bottom() - height;
  if ((align & Qt::AlignVCenter) != 0) y = at.center().y() - height / 2;
  painter.drawStaticText(QPointF(x, y), *one.text);
}

}  // namespace orrery::gui
