// Implements Help > Keys, which lists every keyboard shortcut and the new keys for those that have changed.
#include <QDialog>
#include <QTextBrowser>
#include <QVBoxLayout>

#include "gui/qt/main_window.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

struct KeyWords {
  const char* keys;
  const char* words;
};

// The shortcuts that are not menu items.
constexpr std::array kBesideMenus{
    KeyWords{"Enter", "run the selected action"},
    KeyWords{"1 to 9", "select a next step"},
    KeyWords{"X, R, T, K",
             "crash (X) or restart (R) the selected member, fire its election timeout (T), or cut "
             "or heal the selected member or link (K)"},
    KeyWords{"D, U, H", "drop, duplicate or hold the selected message"},
    KeyWords{"A, B, C \u2026", "answer the focused question"},
    KeyWords{"Up, Down",
             "select an item in the cluster picture; in a panel, use all four arrow keys"},
    KeyWords{"Page Down, Page Up, B",
             "in the lecture view: step forward, step back, blank the screen"},
    KeyWords{"Ctrl+C", "copy the focused panel as text"},
    KeyWords{"Escape", "stop a running command, or return to the cluster view"}};

struct MovedKey {
  const char* key;
  const char* did;
  const char* now;
};

constexpr std::array kMoved{
    MovedKey{"G", "run until a condition that you type in the console",
             "G, then \u201ca custom condition\u201d"},
    MovedKey{"W", "Why?", "Y"},
    MovedKey{"1 to 9", "run one of the possible next steps", "1 to 9, then Enter"},
    MovedKey{"T", "advance the member's clock by one tick", "Ctrl+G, then fire n1 tick"},
    MovedKey{"F6", "focus the next panel", "Ctrl+F6"}};

QString table_row(const QString& keys, const QString& words) {
  return u"<tr><td><b>%1</b>&nbsp;&nbsp;</td><td>%2</td></tr>"_s.arg(keys.toHtmlEscaped(),
                                                                     words.toHtmlEscaped());
}

QString table_of(const QString& rows) {
  return u"<table cellpadding=3>"_s + rows + u"</table>"_s;
}

QString moved_keys() {
  QString rows;
  for (const MovedKey& row : kMoved) {
    rows += table_row(phrase(row.now), phrase(row.did) + phrase(" (was ") + q(row.key) + u")"_s);
  }
  return u"<h4>%1</h4>"_s.arg(phrase("Shortcuts that have changed")) + table_of(rows);
}

}  // namespace

void MainWindow::show_keys() {
  auto* dialog = new QDialog(this);
  dialog->setAttribute(Qt::WA_DeleteOnClose);
  dialog->setWindowTitle(phrase("Keys"));
  auto* column = new QVBoxLayout(dialog);
  auto* text = new QTextBrowser(dialog);
  column->addWidget(text);
  QString rows;
  for (const KeyWords& row : kBesideMenus) rows += table_row(phrase(row.keys), phrase(row.words));
  for (const WindowCommand& command : commands_) {
    if (!command.keys.isEmpty()) rows += table_row(command.keys.join(u", "_s), command.words);
  }
  text->setHtml(table_of(rows) + moved_keys());
  dialog->resize(560, 620);
  dialog->open();
}

}  // namespace orrery::gui
