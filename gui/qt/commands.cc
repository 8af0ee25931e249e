// Defines the Edit, View and Help menus, and builds all menus from the list of commands.
#include <algorithm>

#include <QApplication>
#include <QMenuBar>

#include "gui/qt/controls/access_letters.h"
#include "gui/qt/main_window.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/panels/console_panel.h"
#include "gui/qt/shell/headline.h"
#include "gui/qt/shell/timeline_bar.h"
#include "gui/qt/start_page/bug_gallery.h"
#include "gui/qt/start_page/story_page.h"
#include "gui/scene/views/panel_help.h"
#include "gui/session/scenario_panels.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

using Menu = WindowCommand::Menu;

struct MenuRow {
  Menu menu;
  const char* label;
};

constexpr std::array kMenus{MenuRow{Menu::File, "&File"}, MenuRow{Menu::Edit, "&Edit"},
                            MenuRow{Menu::Run, "&Run"}, MenuRow{Menu::View, "&View"},
                            MenuRow{Menu::Help, "&Help"}};

struct GranularityLabels {
  StepGranularity granularity;
  const char* name;
  const char* description;
};

// From the coarsest to the finest.
constexpr std::array kGranularities{
    GranularityLabels{StepGranularity::Change, "by event",
                      "Event: a message, a commit, a read, a reply or a fault"},
    GranularityLabels{StepGranularity::Storage, "by write",
                      "Disk write: every event, WAL write, fsync and backend commit"},
    GranularityLabels{StepGranularity::Engineer, "by phase",
                      "Phase: every step of every goroutine"}};

QString label_with_key(const WindowCommand& command) {
  return command.keys.isEmpty() ? command.label : QString(command.label + u'\t' + command.keys[0]);
}

}  // namespace

void MainWindow::make_commands() {
  make_goals();
  add_file_commands();
  add_edit_commands();
  add_run_commands();
  add_layout_commands();
  add_view_commands();
  add_help_commands();
}

// Shortcuts are only displayed here. keyboard_shortcuts.cc routes them, so that text fields keep their keys.
void MainWindow::fill_menu(QMenu* menu, Menu which) {
  std::map<QString, QMenu*> groups;
  for (const WindowCommand& command : commands_) {
    if (command.menu != which || !command.is_in_menu) continue;
    if (command.label.isEmpty()) {
      menu->addSeparator();
      continue;
    }
    QMenu* place = menu;
    if (!command.group.isEmpty()) {
      QMenu*& group = groups[command.group];
      if (group == nullptr) group = menu->addMenu(command.group);
      place = group;
    }
    const auto act = [this, which, what = command.act] {
      leave_start_for(which);
      what();
    };
    QAction* action = place->addAction(label_with_key(command), this, act);
    if (command.more != nullptr) action->setMenu(command.more);
    action->setCheckable(command.is_ticked != nullptr);
    connect(menu, &QMenu::aboutToShow, action, [action, &command] {
      if (command.is_ticked) action->setChecked(command.is_ticked());
      if (command.is_offered) action->setVisible(command.is_offered());
    });
  }
}

// A command that acts on the cluster first switches to a page that shows it.
void MainWindow::leave_start_for(Menu which) {
  const bool acts = which == Menu::Run || which == Menu::Edit;
  if (acts && !shows_shell()) show_shell();
}

void MainWindow::make_menus() {
  for (const MenuRow& row : kMenus) {
    QMenu* menu = menuBar()->addMenu(phrase(row.label));
    fill_menu(menu, row.menu);
    if (row.menu == Menu::Run) add_every_command(menu);
    if (row.menu == Menu::View) fill_panels(menu);
    if (row.menu == Menu::File) fill_recent(menu);
    connect(menu, &QMenu::aboutToShow, this, [menu] { assign_access_letters(*menu); });
  }
}

void MainWindow::add_edit_commands() {
  const MenuPart edit{commands_, Menu::Edit};
  edit.add("Undo", {u"Ctrl+Z"_s}, [this] { session_->stepper().undo(); });
  edit.add("Redo", {u"Ctrl+Shift+Z"_s, u"Ctrl+Y"_s}, [this] { session_->stepper().redo(); });
  edit.add_line();
  for (const LineCommand& one : kLineCommands) {
    edit.add(one.label, *one.key == '\0' ? QStringList() : QStringList{q(one.key)}, [this, &one] {
      auto* lines = qobject_cast<PicturePanel*>(shell().panel(q(kScenarioPanel)));
      if (!session_->scenario_panels().is_offered()) return;
      if (!lines->isVisible()) shell().raise_panel(q(kScenarioPanel));
      if (one.opens_field) lines->setFocus();
      lines->change_view(one.action);
    });
    commands_.back().is_offered = [this] { return session_->scenario_panels().is_offered(); };
  }
}

void MainWindow::add_view_commands() {
  const MenuPart view{commands_, Menu::View};
  view.add("Search\u2026", {u"Ctrl+F"_s, u"/"_s}, [this] {
    if (!tools_->isVisibleTo(this)) show_shell();
    tools_->search()->begin();
  });
  const auto look_again = [this](int by) {
    if (!session_->look_again(by))
      notices_->show_notice({.message = phrase("There is no other selection to return to.")});
  };
  view.add("Previous selection", {u"Alt+Left"_s}, [this, look_again] {
    if (!shell().return_in_source()) look_again(-1);
  });
  view.add("Next selection", {u"Alt+Right"_s}, [look_again] { look_again(1); });
  view.add("Why?", {u"F4"_s}, [this] {
    if (!shows_shell()) show_shell();
    shell().toggle_why();
    if (shell().why()->isVisible()) shell().frame_focus();
  });
  view.add("What could go wrong?", {u"Shift+F4"_s}, [this] {
    if (!shows_shell()) show_shell();
    shell().toggle_outcomes();
  });
  view.add("Compare two branches", {}, [this] { show_branches(); });
  view.add("Focus the next panel", {u"F6"_s, u"Ctrl+F6"_s}, [this] {
    if (shows_shell()) shell().focus_next_panel();
  });
  view.add_key("Focus the previous panel", u"Shift+F6"_s, [this] {
    if (shows_shell()) shell().focus_next_panel(true);
  });
  view.add_line();
  for (const auto& [label, mode] :
       {std::pair("Light", Theme::Mode::Light), std::pair("Dark", Theme::Mode::Dark)}) {
    view.add_choice(
        label, {}, [this, mode] { return theme_.mode() == mode; },
        [this, mode] { set_theme(Theme(mode, text_percent_)); });
  }
  view.add("Larger text", {u"Ctrl++"_s, u"Ctrl+="_s},
           [this] { set_theme(Theme(theme_.mode(), text_percent_ + 10)); });
  view.add("Smaller text", {u"Ctrl+-"_s},
           [this] { set_theme(Theme(theme_.mode(), text_percent_ - 10)); });
  for (const auto& [label, motion] :
       {std::pair("Reduce motion", Motion::Rings), std::pair("Animate messages", Motion::Moves)}) {
    view.add_choice(
        label, {}, [this, motion] { return motion_ == motion; },
        [this, motion] { set_motion(motion); });
  }
  view.add_line();
}

void MainWindow::add_layout_commands() {
  const MenuPart view{commands_, Menu::View};
  int number = 0;
  for (const LayoutSpec& layout : layouts()) {
    QStringList keys{u"Ctrl+"_s + q(++number)};
    if (layout.name == "debugger") keys << u"F7"_s;
    if (layout.name == "source") keys << u"Shift+F7"_s;
    const auto is_shown = [this, &layout] { return view_ == view_of(layout); };
    view.add_choice(std::string(layout.title).c_str(), keys, is_shown, [this, &layout] {
      const bool leaves = view_ == WindowView::Lecture && view_of(layout) == view_;
      show_view(leaves ? before_lecture_ : view_of(layout));
    });
  }
  view.add_choice(
      "One large view in Debugger", {},
      [this] { return shell_ != nullptr && shell_->has_one_large_view(); },
      [this] {
        show_view(WindowView::Debugger);
        shell().set_one_large_view(!shell().has_one_large_view());
      });
  commands_.back().is_offered = [this] {
    return !session_->lab().has_guide() && session_->world().config().program.empty();
  };
  view.add("Reset this layout", {u"Ctrl+0"_s}, [this] {
    show_shell();
    shell().reset_layout();
  });
  view.add_line();
}

// The shell is created only when it is needed, so its panels are listed when the menu opens.
void MainWindow::fill_panels(QMenu* menu) {
  QMenu* panels = menu->addMenu(phrase("Panels"));
  connect(panels, &QMenu::aboutToShow, this, [this, panels] {
    shell().fill_panel_menu(*panels, [this](const QString& panel) {
      show_shell();
      shell().add_to_layout(panel);
    });
  });
}

void MainWindow::add_help_commands() {
  const MenuPart help{commands_, Menu::Help};
  help.add("The book", {}, [this] { open_book({}); });
  help.add("First lab", {}, [this] { open_lab(u"1"_s, 0); });
  help.add("Keyboard shortcuts", {u"?"_s}, [this] { show_keys(); });
  help.add("Explain the focused panel", {u"F1"_s}, [this] { explain_focus(); });
  help.add("Tour of the window", {u"Shift+F1"_s}, [this] { tour_->begin(parts_on_screen()); });
  help.add("Type a command", {u"Ctrl+G"_s}, [this] { draft({}); });
  help.add("Console commands", {}, [this] {
    draft({});
    shell().console()->show_transcript(true);
    session_->execute(u"help"_s);
  });
  help.add("About Orrery", {}, [this] {
    notices_->show_notice(
        {.message =
             phrase("Orrery is an educational implementation of etcd v3 with a "
                    "time-travel debugger. Apache License 2.0. It uses Qt and other libraries "
                    "under the GNU LGPL. In the Linux bundle, share/doc/orrery/licenses has their "
                    "licenses, exact builds and sources.")});
  });
}

// Compares the current branch with the newest other one.
void MainWindow::show_branches() {
  const sim::Timeline& timeline = session_->timeline();
  const std::size_t count = timeline.branches().size();
  if (count < 2) {
    notices_->show_notice({.message = phrase("There is only one branch. Step back and do something "
                                             "different to start a second one.")});
    return;
  }
  const std::size_t other = timeline.branch() + 1 == count ? count - 2 : count - 1;
  show_shell();
  shell().compare_with(q(timeline.branches()[other].name));
}

std::vector<ScreenPart> MainWindow::parts_on_screen() {
  std::vector<ScreenPart> out;
  const auto part = [&out](QWidget* widget, const QString& name) {
    out.push_back({.widget = widget, .description = q(part_description(name.toStdString()))});
  };
  if (view_ == WindowView::Start) {
    for (QWidget* one : start().parts()) part(one, one->objectName());
    return out;
  }
  if (view_ == WindowView::Symptoms) {
    part(&gallery(), u"symptoms"_s);
    return out;
  }
  if (view_ == WindowView::Book) return out;
  if (view_ == WindowView::BugStory) {
    part(&story(), u"bug-story"_s);
    return out;
  }
  if (view_ == WindowView::History) {
    part(history().panel(), u"history"_s);
    return out;
  }
  if (view_ == WindowView::Findings) {
    part(findings_.picture, findings_.picture_name);
    return out;
  }
  part(tools_, u"tools"_s);
  part(shell().headline(), u"headline"_s);
  for (const QString& name : shell().panel_names()) part(shell().panel(name), name);
  part(shell().timeline(), u"landmarks"_s);
  ConsolePanel* console = shell().console();
  part(console->is_in_scenario() ? console->prompt_row() : console, u"console"_s);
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

// Each layout has its own granularity.
void MainWindow::set_granularity(StepGranularity detail) {
  granularities_[shell_view_] = detail;
  tools_->show_granularity(
      phrase(std::ranges::find(kGranularities, detail, &GranularityLabels::granularity)->name));
  session_->narrator().set_detail(detail);
}

void MainWindow::show_granularity_menu() {
  auto* menu = new_popup(this);
  for (const GranularityLabels& row : kGranularities) {
    QAction* action = menu->addAction(phrase(row.description), this,
                                      [this, &row] { set_granularity(row.granularity); });
    action->setCheckable(true);
    action->setChecked(row.granularity == granularity());
  }
  constexpr std::size_t kMaxListed = 20;
  const std::vector<SmallerStep> steps = session_->narrator().smaller_steps();
  menu->addSeparator();
  QMenu* minor = menu->addMenu(phrase("Minor steps before this one"));
  minor->setEnabled(!steps.empty());
  for (std::size_t i = 0; i < steps.size() && i < kMaxListed; ++i) {
    minor->addAction(without_mnemonics(q(steps[i].description)), this,
                     [this, at = steps[i].position] { session_->jump(at); });
  }
  if (steps.size() > kMaxListed)
    minor->addAction(phrase("and %1 more").arg(steps.size() - kMaxListed))->setEnabled(false);
  drop_down(*menu, *tools_->granularity());
}

}  // namespace orrery::gui
