// The menus Run and Faults: every act is a line for the session.
#include <algorithm>

#include <QMenu>

#include "gui/qt/dock/debugger_view.h"
#include "gui/qt/main_window.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/panels/next_steps_panel.h"
#include "gui/scene/actions/run_targets.h"
#include "script/language/command_table.h"
#include "sim/look_up.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

using Menu = WindowCommand::Menu;

std::int64_t newest_revision(const sim::World& world) {
  std::int64_t newest = 0;
  for (const server::VolatileState* run : sim::all_running(world)) {
    newest = std::max(newest, run->store.current_revision());
  }
  return newest;
}

// No menu becomes wider than a page: whole words, and dots for the rest.
QString cut_short(const QString& words) {
  constexpr qsizetype kLongest = 60;
  if (words.size() <= kLongest) return words;
  const QString kept = words.left(words.lastIndexOf(u' ', kLongest));
  return kept + u"\u2026"_s;
}

}  // namespace

void MainWindow::show_goals() {
  const Button* button = tools_->run_to();
  const QPoint place(0, button->height() + 2);
  goals_->popup(button->isVisible() ? button->mapToGlobal(place) : mapToGlobal(rect().center()));
}

// In Engine the console is open; elsewhere the line stands in a window of its own.
void MainWindow::draft_or_console(const QString& words, const QString& line) {
  if (view_ == WindowView::Debugger) {
    debugger().type_in_console(line);
  } else {
    draft_->begin(words, line);
  }
}

void MainWindow::make_goals() {
  goals_ = new QMenu(phrase("Run to"), this);
  goals_->addAction(phrase("the next mark on the timeline"), this,
                    [this] { session_->step_to(narration::Rank::Landmark); });
  for (const scene::Goal& goal : scene::goals()) {
    goals_->addAction(phrase(goal.words), this, [this, &goal] {
      session_->execute(q(goal.line(session_->world(), session_->shown_member())));
    });
    if (goal.ends_group) goals_->addSeparator();
  }
  goals_->addAction(phrase("a condition of your own\u2026"), this, [this] {
    draft_or_console(phrase("Run until"), QString::fromLatin1(scene::kOwnGoal));
  });
}

// From the table of the language: what takes nothing is done at once, of any other the example may be changed first.
void MainWindow::add_every_command(QMenu* menu) {
  auto* all = menu->addMenu(phrase("Every command"));
  QMenu* group = nullptr;
  lang::Group shown = lang::Group::Client;
  for (const lang::CommandRow& row : lang::command_table()) {
    if (group == nullptr || shown != row.group) {
      group = all->addMenu(q(lang::to_text(row.group)));
      group->setToolTipsVisible(true);
    }
    shown = row.group;
    const QString example = q(row.example).section(u'\n', 0, 0);
    const QString help = q(row.help);
    const auto act = [this, example, help, is_whole = row.usage.empty()] {
      leave_start_for(Menu::Run);
      if (is_whole) {
        session_->execute(example);
      } else {
        draft_or_console(help, example);
      }
    };
    // An ampersand is no mnemonic.
    const QString words = q(row.name) + u'\t' + cut_short(help);
    group->addAction(QString(words).replace(u'&', u"&&"_s), this, act)->setToolTip(help);
  }
}

void MainWindow::add_run_commands() {
  const MenuPart run{commands_, Menu::Run};
  const auto line = [&](const char* words, const QStringList& keys, const QString& text) {
    run.add(words, keys, [this, text] { session_->execute(text); });
  };
  run.add("Step", {u"N"_s, u"Right"_s}, [this] { session_->step(); });
  run.add("Back", {u"P"_s, u"Left"_s}, [this] { session_->back(); });
  run.add("Play and pause", {u"Space"_s}, [this] { player_->toggle(); });
  run.add("Run to", {u"G"_s}, [this] {
    show_goals();
    goals_->setActiveAction(goals_->actions().value(0));
  });
  commands_.back().more = goals_;
  run.add("Slower", {u"Ctrl+["_s}, [this] { player_->set_pace(player_->pace() - 1); });
  run.add("Faster", {u"Ctrl+]"_s}, [this] { player_->set_pace(player_->pace() + 1); });
  run.add_line();
  line("Until everything is answered and applied", {u"S"_s}, u"settle"_s);
  line("One phase", {}, u"step phase"_s);
  line("All that one cause makes a member do", {}, u"step event"_s);
  line("All that needs no time", {}, u"step round"_s);
  run.add_line();
  run.add("A client asks\u2026", {u"C"_s},
          [this] { draft_or_console(phrase("A client asks"), u"put hello world1 &"_s); });
  run.add("A new watch\u2026", {u"W"_s, u"Shift+W"_s},
          [this] { draft_or_console(phrase("A client watches"), u"watch hello --rev=1 &"_s); });
  run.add("A compaction\u2026", {u"Shift+C"_s}, [this] {
    draft_or_console(phrase("Forget old versions before"),
                     u"compact "_s + q(newest_revision(session_->world())));
  });
  run.add("A breakpoint\u2026", {u"B"_s},
          [this] { draft_or_console(phrase("Stop when"), u"break leader != none"_s); });
  add_lab_commands();
  add_past_commands();
}

void MainWindow::add_lab_commands() {
  const MenuPart run{commands_, Menu::Run};
  const auto act = [&](const char* words, const char* key, const std::function<void()>& what) {
    run.add(words, {q(key)}, [this, what] {
      if (session_->lab().is_open()) return what();
      notices_->tell({.words = phrase("No lab is open. Shift+L lists them.")});
    });
  };
  act("Continue the lab", "L", [this] {
    if (story_ != nullptr) story_->why()->hide();  // it stands in the lab's place
    guide().go_on();
  });
  act("Start the lab's part again", "Ctrl+L", [this] { session_->begin_task_again(); });
  act("Show me: one way, for the part's points", "Ctrl+Shift+L", [this] { session_->show_way(); });
  act("Your points in the lab", "Ctrl+R", [this] { show_view(WindowView::Result); });
}

void MainWindow::add_past_commands() {
  const MenuPart past{commands_, Menu::Run, phrase("Time and branches")};
  past.add("Undo the last act", {u"Ctrl+Z"_s}, [this] { session_->undo(); });
  past.add("To the beginning", {u"Home"_s}, [this] { session_->jump(0); });
  past.add("To the end", {u"End"_s}, [this] { session_->jump(session_->steps().marks().size()); });
  past.add("Branch here", {u"F"_s}, [this] { session_->execute(u"branch"_s); });
  past.add("Compare with this step from now on", {}, [this] { session_->pin_base(); });
  past.add("Compare with the step before again", {}, [this] { session_->unpin_base(); });
  past.add("Coarser steps in Engine", {u"["_s}, [this] { change_detail(-1); });
  past.add("Finer steps in Engine", {u"]"_s}, [this] { change_detail(1); });
}

// Crash, restart, cut and clock come from the table of choices, when the menu opens.
void MainWindow::add_fault_commands() {
  const MenuPart faults{commands_, Menu::Faults};
  faults.add("Cut the shown member off from the others", {u"I"_s},
             [this] { session_->execute(u"partition n"_s + q(session_->shown_member())); });
  faults.add("Mend every link", {u"M"_s}, [this] { session_->execute(u"heal"_s); });
  faults.add("Who can reach whom\u2026", {u"Shift+I"_s}, [this] {
    look_at(u"partition"_s);
    if (view_ == WindowView::Debugger) debugger().panel(u"partition"_s)->setFocus();
  });
  faults.add("Crash just before the chosen step", {u"Shift+X"_s},
             [this] { crash_before_selected(); });
  faults.add("Make a message take longer\u2026", {}, [this] {
    draft_or_console(phrase("Make a message take longer"), u"delay n1->n2 MsgApp 200ms"_s);
  });
  // How much a store may hold is settled when its cluster begins.
  faults.add("A full disk, in a new cluster\u2026", {}, [this] {
    draft_or_console(phrase("Begin a cluster whose disks are soon full"),
                     u"cluster 3 --quota-backend-bytes=200000"_s);
  });
}

}  // namespace orrery::gui
