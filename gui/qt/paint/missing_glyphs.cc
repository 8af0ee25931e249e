#include "gui/qt/paint/missing_glyphs.h"

#include <QGlyphRun>
#include <QSet>
#include <QTextLayout>

#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {
namespace {

bool is_drawn(const QFont& font, char32_t letter) {
  QTextLayout layout(QString::fromUcs4(&letter, 1), font);
  layout.beginLayout();
  layout.createLine();
  layout.endLayout();
  const QList<QGlyphRun> runs = layout.glyphRuns();
  return !runs.isEmpty() && !runs.front().glyphIndexes().contains(0);
}

}  // namespace

QString missing_font_notice(const QFont& font, const QString& text) {
  QSet<uint> seen;
  for (const uint code : text.toUcs4()) {
    if (code < 0x80 || seen.contains(code) || !QChar::isLetter(code)) continue;
    seen.insert(code);
    if (is_drawn(font, code)) continue;
    return phrase(
               "No installed font has the letters of this text, such as U+%1. Install one, for "
               "example fonts-noto-cjk or fonts-noto-core.")
        .arg(QString::number(code, 16).toUpper());
  }
  return {};
}

}  // namespace orrery::gui
