// Defines the Help menu, with its list of keys and its tour.
#include <QApplication>
#include <QDialog>
#include <QTextBrowser>
#include <QVBoxLayout>

#include "gui/qt/panels/console_panel.h"
#include "gui/qt/shell/headline.h"
#include "gui/qt/shell/timeline_bar.h"
#include "gui/qt/start_page/bug_gallery.h"
#include "gui/qt/start_page/story_page.h"
#include "gui/qt/window/main_window.h"
#include "gui/qt/window/window_commands.h"
#include "gui/scene/views/panel_help.h"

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
                   "in the lecture layout: next mark or step, previous one, blank the screen"},
    KeyDescription{"Ctrl+C", "copy the focused panel as text"},
    KeyDescription{"Escape", "stop a running command, leave the console, or close Why?"}};

QString table_row(const QString& keys, const QString& description) {
  return u"<tr><td><b>%1</b>&nbsp;&nbsp;</td><td>%2</td></tr>"_s.arg(keys.toHtmlEscaped(),
                                                                     description.toHtmlEscaped());
}

QString table_of(const QString& rows) {
  return u"<table cellpadding=3>"_s + rows + u"</table>"_s;
}

void show_keys(MainWindow& window) {
  auto* dialog = new QDialog(&window);
  dialog->setAttribute(Qt::WA_DeleteOnClose);
  dialog->setWindowTitle(phrase("Keys"));
  auto* column = new QVBoxLayout(dialog);
  auto* text = new QTextBrowser(dialog);
  column->addWidget(text);
  QString rows;
  for (const KeyDescription& row : kBesideMenus)
    rows += table_row(phrase(row.keys), phrase(row.description));
  for (const QAction* command : window.menus().commands()) {
    QStringList keys;
    for (const QKeySequence& key : command->shortcuts()) keys << key.toString();
    if (!keys.isEmpty()) rows += table_row(keys.join(u", "_s), plain_label(command));
  }
  text->setHtml(table_of(rows));
  dialog->resize(560, 620);
  dialog->open();
}

std::vector<ScreenPart> parts_on_screen(MainWindow& window) {
  std::vector<ScreenPart> out;
  const auto part = [&out](QWidget* widget, const QString& name) {
    out.push_back({.widget = widget, .description = q(part_description(name.toStdString()))});
  };
  if (window.view() == WindowView::Start) {
    for (QWidget* one : window.start().parts()) part(one, one->objectName());
    return out;
  }
  if (window.view() == WindowView::Symptoms) {
    part(&window.pages().gallery(), u"symptoms"_s);
    return out;
  }
  if (window.view() == WindowView::Book) return out;
  if (window.view() == WindowView::BugStory) {
    part(&window.pages().story(), u"bug-story"_s);
    return out;
  }
  if (window.view() == WindowView::History) {
    part(window.pages().history().panel(), u"history"_s);
    return out;
  }
  if (window.view() == WindowView::Findings) {
    part(window.pages().findings().picture, window.pages().findings().picture_name);
    return out;
  }
  part(&window.tools(), u"tools"_s);
  part(window.shell().headline(), u"headline"_s);
  for (const QString& name : window.shell().panel_names()) part(window.shell().panel(name), name);
  part(window.shell().timeline(), u"landmarks"_s);
  ConsolePanel* console = window.shell().console();
  part(console->is_in_scenario() ? console->prompt_row() : console, u"console"_s);
  return out;
}

void explain_focus(MainWindow& window) {
  const std::vector<ScreenPart> all = parts_on_screen(window);
  const QWidget* focus = QApplication::focusWidget();
  std::vector<ScreenPart> parts = all;
  std::erase_if(parts, [focus](const ScreenPart& part) {
    return part.widget != focus && !part.widget->isAncestorOf(focus);
  });
  window.tour().begin(parts.empty() ? all : parts);
}

}  // namespace

void add_help_commands(MainWindow& window, const MenuPart& help) {
  help.add("The book", {}, [&window] { window.opener().open_book({}); });
  help.add("First lab", {}, [&window] { window.opener().open_lab(u"1"_s, 0); });
  help.add("Keyboard shortcuts", {u"?"_s}, [&window] { show_keys(window); });
  help.add("Explain the focused panel", {u"F1"_s}, [&window] { explain_focus(window); });
  help.add("Tour of the window", {u"Shift+F1"_s},
           [&window] { window.tour().begin(parts_on_screen(window)); });
  help.add("Type a command", {u"Ctrl+G"_s}, [&window] { window.controls().draft({}); });
  help.add("Console commands", {}, [&window] {
    window.controls().draft({});
    window.shell().console()->show_transcript(true);
    window.session().execute(u"help"_s);
  });
  help.add("About Orrery", {}, [&window] {
    window.notices().show_notice(
        {.message =
             phrase("Orrery is an educational implementation of etcd v3 with a "
                    "time-travel debugger. Apache License 2.0. It uses Qt and other libraries "
                    "under the GNU LGPL. In the Linux bundle, share/doc/orrery/licenses has their "
                    "licenses, exact builds and sources.")});
  });
}

}  // namespace orrery::gui
