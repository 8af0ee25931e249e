#include "gui/qt/lab_guide/lab_text.h"

#include <QCursor>
#include <QToolTip>
#include <QUrl>

#include "gui/qt/paint/glossary.h"
#include "gui/qt/paint/inline_code.h"
#include "gui/qt/paint/qt_strings.h"
#include "script/console/syntax/command_table.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

// A value such as `0` is code too, but nothing to send.
QString as_link(const QString& line) {
  const QString name = line.section(u' ', 0, 0);
  if (name != u"as" && name != u"etcdctl" && script::find_command(name.toStdString()) == nullptr)
    return as_code(line);
  const QString address = QString::fromLatin1(QUrl::toPercentEncoding(line));
  return u"<a href=\"%1\" style=\"text-decoration:none\">%2</a>"_s.arg(address,
                                                                       line.toHtmlEscaped());
}

}  // namespace

LabText::LabText(Session* session, const Theme* theme, Face face, QWidget* parent)
    : MarkedLabel(theme, face, Color::Text, parent, as_link), session_(session), theme_(theme) {
  setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::LinksAccessibleByMouse |
                          Qt::LinksAccessibleByKeyboard);
  setFocusPolicy(Qt::TabFocus);
  connect(this, &QLabel::linkActivated, this, &LabText::follow);
  connect(this, &QLabel::linkHovered, this, [this](const QString& link) {
    if (link.startsWith(kWordMark)) follow(link);
  });
}

void LabText::say(const QString& new_text) {
  if (source_text() == new_text) return;
  MarkedLabel::say(new_text);
  mark_terms();
}

void LabText::mark_terms() {
  // A little room between what the lab has said at different times.
  const QString apart = u"</p><p style=\"margin-top:6px;margin-bottom:0\">"_s;
  const QString html = as_html(source_text(), as_link).replace(u"<br>"_s, apart);
  setText(
      u"<p style=\"margin:0\">%1</p>"_s.arg(with_glossary_terms(html, theme_->color(Color::Text))));
}

void LabText::changeEvent(QEvent* event) {
  MarkedLabel::changeEvent(event);
  if (event->type() == QEvent::PaletteChange && !source_text().isEmpty()) mark_terms();
}

void LabText::follow(const QString& link) {
  if (link.startsWith(kWordMark)) {
    return QToolTip::showText(QCursor::pos(), meaning_of(link.mid(1)), this);
  }
  const QString line = QUrl::fromPercentEncoding(link.toLatin1());
  session_->take({.label = "From the lab", .command = line.toStdString(), .is_draft = true});
}

}  // namespace orrery::gui
