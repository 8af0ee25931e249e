// Implements Help > Keyboard shortcuts.
#include <QDialog>
#include <QTextBrowser>
#include <QVBoxLayout>

#include "gui/qt/main_window.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

struct KeyDescription {
  const char* keys;
  const char* description;
};

// The shortcuts that are not menu items.
constexpr std::array kBesideMenus{
    KeyDescription{"Any letter", "start typing a command"},
    KeyDescription{"Tab, Up, Down", "at the prompt: take a suggestion, or choose another"},
    KeyDescription{"Enter", "run the selected step, or list the actions of the selected item"},
    KeyDescription{"1 to 9", "select a next step, or a message in the cluster view"},
    KeyDescription{"Arrow keys", "select an item in a panel, or a choice of a lab's question"},
    KeyDescription{"Page Down, Page Up, period",
                   "in the lecture layout: step forward, step back, blank the screen"},
    KeyDescription{"Ctrl+C", "copy the focused panel as text"},
    KeyDescription{"Escape", "stop a running command, leave the console, or close Why?"}};

QString table_row(const QString& keys, const QString& description) {
  return u"<tr><td><b>%1</b>&nbsp;&nbsp;</td><td>%2</td></tr>"_s.arg(keys.toHtmlEscaped(),
                                                                     description.toHtmlEscaped());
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
  for (const KeyDescription& row : kBesideMenus)
    rows += table_row(phrase(row.keys), phrase(row.description));
  for (const WindowCommand& command : commands_) {
    if (!command.keys.isEmpty()) rows += table_row(command.keys.join(u", "_s), command.label);
  }
  text->setHtml(table_of(rows));
  dialog->resize(560, 620);
  dialog->open();
}

}  // namespace orrery::gui
