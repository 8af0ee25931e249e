#include "gui/qt/paint/inline_code.h"

#include <QStringList>

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

QString as_text(const QString& text) {
  return text.toHtmlEscaped().replace(u'\n', u"<br>"_s);
}

QString as_it_is(const QString& text) {
  return text;
}

// Every second segment between backticks is code.
QString joined(const QString& source, ShowCode text, ShowCode code) {
  const QStringList parts = source.split(u'`');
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

QString as_html(const QString& text, ShowCode show) {
  return joined(text, as_text, show);
}

QString without_marks(const QString& text) {
  return joined(text, as_it_is, as_it_is);
}

}  // namespace orrery::gui
