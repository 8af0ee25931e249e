#include "gui/qt/paint/font_measurer.h"

#include <map>

#include <QFontMetricsF>

#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/paint/text_layout_cache.h"

namespace orrery::gui {

double FontMeasurer::width(std::string_view text, Face face) const {
  return width(q(text), face);
}

double FontMeasurer::width(const QString& text, Face face) const {
  return TextLayoutCache::shared().width(font(face), text);
}

double FontMeasurer::height(Face face) const {
  return QFontMetricsF(font(face)).height();
}

const QFont& FontMeasurer::font(Face face) const {
  auto& known = fonts_[static_cast<std::size_t>(face)];
  if (!known) known.emplace(theme_.font(face));
  return *known;
}

// Leaked on purpose, because fonts must not be destroyed after the QApplication.
const FontMeasurer& font_measurer(int percent) {
  static auto* const all = new std::map<int, FontMeasurer>;
  return all->try_emplace(percent, percent).first->second;
}

}  // namespace orrery::gui
