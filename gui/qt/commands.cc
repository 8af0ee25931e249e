// Defines the View and Help menus, and builds all menus from the list of commands.
#include <algorithm>

#include <QApplication>
#include <QMenuBar>

#include "gui/qt/dock/debugger_view.h"
#include "gui/qt/main_window.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/panels/choice_menu.h"
#include "gui/qt/panels/console_panel.h"
#include "gui/qt/panels/inspector_panel.h"
#include "gui/qt/panels/next_steps_panel.h"
#include "gui/qt/reports/report_page.h"
#include "gui/scene/base/panel_help.h"
#include "gui/scene/views/view_registry.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

using Menu = WindowCommand::Menu;

struct MenuRow {
  Menu menu;
  const char* words;
};

constexpr std::array kMenus{MenuRow{Menu::File, "&File"},     MenuRow{Menu::Run, "&Run"},
                            MenuRow{Menu::Client, "&Client"}, MenuRow{Menu::Faults, "Fa&ults"},
                            MenuRow{Menu::View, "&View"},     MenuRow{Menu::Help, "&Help"}};

struct LayoutWords {
  Layout layout;
  const char* words;
  const char* key;
};

constexpr std::array kLayouts{LayoutWords{Layout::Start, "Default", "Ctrl+1"},
                              LayoutWords{Layout::Raft, "Raft", "Ctrl+2"},
                              LayoutWords{Layout::Watch, "Watch", "Ctrl+3"},
                              LayoutWords{Layout::Storage, "Disk and pages", "Ctrl+4"},
                              LayoutWords{Layout::Services, "Auth and leases", "Ctrl+5"},
                              LayoutWords{Layout::Fuzz, "Diagnosis", "Ctrl+6"}};

struct PanelWords {
  const char* name;
  const char* words;
};

// The panels that are not in the view registry.
constexpr std::array kOtherPanels{PanelWords{"cluster", "Messages in flight"},
                                  PanelWords{"landmarks", "Timeline"},
                                  PanelWords{"timeline", "Steps by lane"},
                                  PanelWords{"next-steps", "Next steps"},
                                  PanelWords{"console", "Console"},
                                  PanelWords{"lab", "Lab"},
                                  PanelWords{"inspector", "Inspector"},
                                  PanelWords{"source", "Source"},
                                  PanelWords{"checks", "Invariants"},
                                  PanelWords{"breakpoints", "Breakpoints"},
                                  PanelWords{"pinned", "Pinned values"},
                                  PanelWords{"server-log", "Server log"}};

struct GranularityWords {
  const char* name;
  const char* description;
};

// In the order of Detail.
constexpr std::array kGranularities{
    GranularityWords{"by event", "Event: a message, a commit, a reply or a fault"},
    GranularityWords{"by write", "Disk write: every event, WAL write, fsync and backend commit"},
    GranularityWords{"by phase", "Phase: every step of every goroutine"}};

}  // namespace

void MainWindow::make_commands() {
  make_goals();
  add_file_commands();
  add_run_commands();
  add_client_commands();
  add_fault_commands();
  add_view_commands();
  add_panel_commands();
  add_help_commands();
}

// Shortcuts are only displayed here. keyboard_shortcuts.cc routes them, so that letters do not fire inside a text
// field.
void MainWindow::fill_menu(QMenu* menu, Menu which) {
  std::map<QString, QMenu*> groups;
  for (const WindowCommand& command : commands_) {
    if (command.menu != which) continue;
    if (command.words.isEmpty()) {
      menu->addSeparator();
      continue;
    }
    QMenu* place = menu;
    if (!command.group.isEmpty()) {
      QMenu*& group = groups[command.group];
      if (group == nullptr) group = menu->addMenu(command.group);
      place = group;
    }
    const QString key = command.keys.isEmpty() ? QString() : QString(u"\t"_s + command.keys[0]);
    const auto act = [this, which, what = command.act] {
      leave_start_for(which);
      what();
    };
    QAction* action = place->addAction(command.words + key, this, act);
    if (command.more != nullptr) action->setMenu(command.more);
  }
}

// A command that acts on the cluster first switches to a page that shows it.
void MainWindow::leave_start_for(Menu which) {
  const bool acts = which == Menu::Run || which == Menu::Client || which == Menu::Faults;
  if (acts && (!has_cluster() || view_ == WindowView::Result)) show_view(WindowView::Story);
}

void MainWindow::make_menus() {
  for (const MenuRow& row : kMenus) {
    QMenu* menu = menuBar()->addMenu(phrase(row.words));
    fill_menu(menu, row.menu);
    if (row.menu == Menu::Run) add_every_command(menu);
    if (row.menu == Menu::File) fill_recent(menu);
    if (row.menu != Menu::Faults) continue;
    connect(menu, &QMenu::aboutToShow, this, [this, menu] { fill_faults(menu); });
  }
}

// The available faults depend on the current state, so the menu is rebuilt when it opens.
void MainWindow::fill_faults(QMenu* menu) {
  menu->clear();
  for (QMenu* old : menu->findChildren<QMenu*>(Qt::FindDirectChildrenOnly)) old->deleteLater();
  add_choices(*menu, fault_choices(session_->world()), theme_, [this](const scene::Choice& choice) {
    leave_start_for(Menu::Faults);
    session_->take(choice);
  });
  menu->addSeparator();
  fill_menu(menu, Menu::Faults);
}

void MainWindow::add_view_commands() {
  const MenuPart view{commands_, Menu::View};
  view.add("Story", {u"F5"_s}, [this] { show_view(WindowView::Story); });
  view.add("Storage", {u"F6"_s}, [this] { show_view(WindowView::Storage); });
  view.add("Debugger", {u"F7"_s}, [this] { show_view(WindowView::Debugger); });
  view.add("Source", {u"Shift+F7"_s}, [this] { show_view(WindowView::Source); });
  view.add("Lecture", {u"F11"_s}, [this] {
    show_view(view_ == WindowView::Lecture ? before_lecture_ : WindowView::Lecture);
  });
  view.add_line();
  view.add("Search\u2026", {u"Ctrl+F"_s, u"/"_s}, [this] {
    if (!tools_->isVisibleTo(this)) show_view(WindowView::Story);
    tools_->search()->begin();
  });
  const auto look_again = [this](int by) {
    if (!session_->look_again(by))
      notices_->tell({.words = phrase("There is no other selection to return to.")});
  };
  view.add("Previous selection", {u"Alt+Left"_s}, [look_again] { look_again(-1); });
  view.add("Next selection", {u"Alt+Right"_s}, [look_again] { look_again(1); });
  view.add("Why?", {u"Y"_s}, [this] {
    if (view_ != WindowView::Debugger) {
      if (view_ != WindowView::Story) show_view(WindowView::Story);
      return story().show_why();
    }
    debugger().show_why();
  });
  view.add("Compare two branches", {u"Shift+F"_s}, [this] { show_branches(); });
  view.add_line();
  view.add("Light", {}, [this] { set_theme(Theme(Theme::Mode::Light, theme_.scale())); });
  view.add("Dark", {}, [this] { set_theme(Theme(Theme::Mode::Dark, theme_.scale())); });
  view.add("Larger text", {u"Ctrl++"_s, u"Ctrl+="_s},
           [this] { set_theme(Theme(theme_.mode(), theme_.scale() + 10)); });
  view.add("Smaller text", {u"Ctrl+-"_s},
           [this] { set_theme(Theme(theme_.mode(), theme_.scale() - 10)); });
  view.add("Reduce motion", {}, [this] { set_motion(Motion::Rings); });
  view.add("Animate messages", {}, [this] { set_motion(Motion::Moves); });
  view.add_line();
}

void MainWindow::add_panel_commands() {
  const MenuPart layouts{commands_, Menu::View, phrase("Layouts")};
  for (const LayoutWords& row : kLayouts) {
    layouts.add(row.words, {q(row.key)}, [this, layout = row.layout] {
      if (view() != WindowView::Debugger) show_view(WindowView::Debugger);
      debugger().set_layout(layout);
      follow_question();
    });
  }
  const MenuPart panels{commands_, Menu::View, phrase("Panels")};
  const auto panel = [&](const QString& name, const char* title) {
    panels.add(title, {}, [this, name] {
      show_view(WindowView::Debugger);
      debugger().raise_panel(name);
    });
  };
  for (const PictureRow& row : picture_rows()) panel(q(row.name), row.title);
  for (const auto& [name, title] : kOtherPanels) panel(q(name), title);
  panels.add("Focus the next panel", {u"Ctrl+F6"_s}, [this] {
    if (view_ == WindowView::Debugger) debugger().focus_next_panel();
  });
}

void MainWindow::add_help_commands() {
  const MenuPart help{commands_, Menu::Help};
  help.add("First lab", {}, [this] { open_lab(u"1"_s, 0); });
  help.add("Keyboard shortcuts", {u"?"_s}, [this] { show_keys(); });
  help.add("Explain the focused panel", {u"F1"_s}, [this] { explain_focus(); });
  help.add("Tour of the window", {u"Shift+F1"_s}, [this] { tour_->begin(parts_on_screen()); });
  help.add("Type a command", {u"Ctrl+G"_s}, [this] {
    if (view() != WindowView::Source) show_view(WindowView::Debugger);
    debugger().type_in_console({});
  });
  help.add("Console commands", {}, [this] {
    if (view() != WindowView::Source) show_view(WindowView::Debugger);
    debugger().raise_panel(u"console"_s);
    Q_EMIT debugger().console()->transcript_wanted(true);
    session_->execute(u"help"_s);
  });
  help.add("About Orrery", {}, [this] {
    notices_->tell({.words = phrase("Orrery is an educational implementation of etcd v3 with a "
                                    "time-travel debugger. Apache License 2.0.")});
  });
}

// Compares the current branch with the newest other one.
void MainWindow::show_branches() {
  const sim::Timeline& timeline = session_->timeline();
  const std::size_t count = timeline.branches().size();
  if (count < 2) {
    notices_->tell({.words = phrase("There is only one branch. Step back and do something "
                                    "different to start a second one.")});
    return;
  }
  const std::size_t other = timeline.branch() + 1 == count ? count - 2 : count - 1;
  show_view(WindowView::Story);
  story().show_fork(q(timeline.branches()[other].name));
}

std::vector<ScreenPart> MainWindow::parts_on_screen() {
  std::vector<ScreenPart> out;
  const auto part = [&out](QWidget* widget, const QString& name) {
    out.push_back({.widget = widget, .words = q(part_words(name.toStdString()))});
  };
  if (view_ == WindowView::Start) {
    for (QWidget* one : start().parts()) part(one, one->objectName());
    return out;
  }
  if (view_ == WindowView::Symptoms) {
    part(&symptoms(), u"symptoms"_s);
    return out;
  }
  if (view_ == WindowView::History) {
    part(history().panel(), u"history"_s);
    return out;
  }
  if (view_ == WindowView::Diverged) {
    part(diverged().logs(), u"parted"_s);
    return out;
  }
  if (view_ == WindowView::Report) {
    part(report().panel(), u"report"_s);
    return out;
  }
  part(tools_, u"tools"_s);
  if (view_ == WindowView::Debugger) {
    for (const QString& name : debugger().panel_names()) part(debugger().panel(name), name);
    return out;
  }
  StoryPage& page = story();
  part(page.stage(), u"stage"_s);
  if (page.inside() != nullptr) part(page.inside(), page.inside()->shown());
  part(page.line(), u"story-line"_s);
  part(page.landmarks(), u"landmarks"_s);
  part(page.inside_bar(), u"inside-bar"_s);
  part(guide_, u"guide"_s);
  return out;
}

void MainWindow::explain_focus() {
  const std::vector<ScreenPart> all = parts_on_screen();
  const QWidget* focus = QApplication::focusWidget();
  std::vector<ScreenPart> parts = all;
  std::erase_if(parts, [focus](const ScreenPart& part) {
    return part.widget != focus && !part.widget->isAncestorOf(focus);
  });
  tour_->begin(parts.empty() ? all : parts);
}

// Applies only to the Debugger; Story and Storage each have a fixed granularity.
void MainWindow::set_granularity(StepGranularity detail) {
  debugger_detail_ = detail;
  tools_->show_granularity(phrase(kGranularities[static_cast<std::size_t>(detail)].name));
  if (view_ == WindowView::Debugger) session_->set_detail(detail);
}

void MainWindow::change_detail(int by) {
  if (view_ != WindowView::Debugger) return;
  set_granularity(static_cast<StepGranularity>(std::clamp(
      static_cast<int>(debugger_detail_) + by, 0, static_cast<int>(StepGranularity::Engineer))));
}

void MainWindow::show_granularity_menu() {
  auto* menu = new_popup(this);
  for (const StepGranularity detail :
       {StepGranularity::Student, StepGranularity::Storage, StepGranularity::Engineer}) {
    QAction* action =
        menu->addAction(phrase(kGranularities[static_cast<std::size_t>(detail)].description), this,
                        [this, detail] { set_granularity(detail); });
    action->setCheckable(true);
    action->setChecked(detail == debugger_detail_);
  }
  menu->addSeparator();
  menu->addMenu(goals_);
  const Button* button = tools_->granularity();
  menu->popup(button->mapToGlobal(QPoint(0, button->height() + 2)));
}

}  // namespace orrery::gui
