// Implements Help > Keyboard shortcuts.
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
    KeyWords{"Any letter", "start typing a command in the console"},
    KeyWords{"Enter", "run the selected step, or list the actions of the selected item"},
    KeyWords{"1 to 9", "select a next step, or a message in the cluster view"},
    KeyWords{"Arrow keys", "select an item in a panel, or a choice of a lab's question"},
    KeyWords{"Page Down, Page Up, period",
             "in the lecture layout: step forward, step back, blank the screen"},
    KeyWords{"Ctrl+C", "copy the focused panel as text"},
    KeyWords{"Escape", "stop a running command, leave the console, or close Why?"}};

QString table_row(const QString& keys, const QString& words) {
  return u"<tr><td><b>%1</b>&nbsp;&nbsp;</td><td>%2</td></tr>"_s.arg(keys.toHtmlEscaped(),
                                                                     words.toHtmlEscaped());
}

QString table_of(const QString& rows) {
  return u"<table cellpadding=3>"_s + rows + u"</table>"_s;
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
  text->setHtml(table_of(rows));
  dialog->resize(560, 620);
  dialog->open();
}

}  // namespace orrery::gui
