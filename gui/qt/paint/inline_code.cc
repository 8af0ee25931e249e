#include "gui/qt/paint/inline_code.h"

#include <QStringList>

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

QString as_text(const QString& words) {
  return words.toHtmlEscaped().replace(u'\n', u"<br>"_s);
}

QString as_it_is(const QString& words) {
  return words;
}

// Every second segment between backticks is code.
QString joined(const QString& words, ShowCode text, ShowCode code) {
  const QStringList parts = words.split(u'`');
  QString out;
  for (qsizetype i = 0; i < parts.size(); ++i) {
    const bool is_marked = i % 2 == 1;
    const bool is_open = is_marked && i + 1 == parts.size();
    if (is_open) out += u'`';
    out += is_marked && !is_open ? code(parts[i]) : text(parts[i]);
  }
  return out;
}

}  // namespace

QString as_code(const QString& line) {
  return u"<code>"_s + line.toHtmlEscaped() + u"</code>"_s;
}

QString as_html(const QString& words, ShowCode show) {
  return joined(words, as_text, show);
}

QString without_marks(const QString& words) {
  return joined(words, as_it_is, as_it_is);
}

}  // namespace orrery::gui
