// Defines the Run menu. Every item runs a console command.
#include <algorithm>

#include <QMenu>

#include "gui/qt/main_window.h"
#include "gui/qt/pages/form_dialog.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/panels/next_steps_panel.h"
#include "gui/scene/actions/forms.h"
#include "gui/scene/actions/run_until_targets.h"
#include "script/console/syntax/command_table.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

using Menu = WindowCommand::Menu;

// Shortens a menu label at a word boundary.
QString cut_short(const QString& text) {
  constexpr qsizetype kLongest = 60;
  if (text.size() <= kLongest) return text;
  const QString kept = text.left(text.lastIndexOf(u' ', kLongest));
  return kept + u"\u2026"_s;
}

}  // namespace

void MainWindow::show_goals() {
  auto* menu = new_popup(this);
  menu->addAction(phrase("Run to"))->setEnabled(false);
  menu->addActions(goals_->actions());
  drop_down(*menu, *tools_->continue_button());
}

void MainWindow::show_speeds() {
  auto* menu = new_popup(this);
  int speed = 0;
  for (const PlaySpeed& one : kPlaySpeeds) {
    QAction* action = menu->addAction(phrase("%1 speed").arg(q(one.label)), this,
                                      [this, speed] { player_->set_speed(speed); });
    action->setCheckable(true);
    action->setChecked(speed++ == player_->speed());
  }
  drop_down(*menu, *tools_->speed());
}

// Moving through time by hand pauses Play, which would otherwise leave the step that the user went to.
void MainWindow::step() {
  player_->stop();
  if (!shell().step_in_view("step")) session_->stepper().step();
}

void MainWindow::step_back() {
  player_->stop();
  if (!shell().step_in_view("back")) session_->stepper().back();
}

void MainWindow::run_by_hand(const QString& line) {
  player_->stop();
  session_->attempt(line);
}

void MainWindow::draft(const QString& line) {
  if (!shows_shell()) show_shell();
  shell().type_in_console(line);
}

void MainWindow::make_goals() {
  goals_ = new QMenu(phrase("Run to"), this);
  goals_->addAction(phrase("the next notable event"), this,
                    [this] { session_->stepper().step_notable(); });
  goals_->addAction(phrase("the next event marked on the timeline"), this,
                    [this] { session_->stepper().step_to(narration::Rank::Landmark); });
  for (const scene::RunUntilTarget& goal : scene::goals()) {
    goals_->addAction(phrase(goal.label), this, [this, &goal] {
      session_->attempt(q(goal.line(session_->world(), session_->shown_member())));
    });
    if (goal.ends_group) goals_->addSeparator();
  }
  goals_->addAction(phrase("a custom condition\u2026"), this,
                    [this] { draft(QString::fromLatin1(scene::kOwnGoal)); });
  for (const QAction* goal : goals_->actions())
    connect(goal, &QAction::triggered, player_, &Player::stop);
}

// Lists the language's commands. One without arguments runs at once; the others open their example for editing.
void MainWindow::add_every_command(QMenu* menu) {
  auto* all = menu->addMenu(phrase("All commands"));
  QMenu* group = nullptr;
  script::Group shown = script::Group::Client;
  for (const script::CommandRow& row : script::command_table()) {
    if (group == nullptr || shown != row.group) {
      group = all->addMenu(q(script::to_text(row.group)));
      group->setToolTipsVisible(true);
    }
    shown = row.group;
    const QString example = q(row.example).section(u'\n', 0, 0);
    const QString help = q(row.help);
    const auto act = [this, example, is_whole = row.usage.empty()] {
      leave_start_for(Menu::Run);
      if (is_whole) {
        session_->attempt(example);
      } else {
        draft(example);
      }
    };
    // An ampersand is no mnemonic.
    const QString text = q(row.name) + u'\t' + cut_short(help);
    group->addAction(QString(text).replace(u'&', u"&&"_s), this, act)->setToolTip(help);
  }
}

void MainWindow::add_run_commands() {
  const MenuPart run{commands_, Menu::Run};
  const auto line_or = [this](const QString& how, auto elsewhere) {
    return [this, how, elsewhere] {
      shell().steps_by_line() ? shell().act_in_source(u"line "_s + how) : elsewhere();
    };
  };
  run.add("Step", {u"Right"_s}, [this] { step(); });
  run.add("Back", {u"Left"_s}, [this] { step_back(); });
  run.add_key("Step over: a step, or a line in Source", u"F10"_s,
              line_or(u"over"_s, [this] { step(); }));
  run.add_key("Step back: a step, or a line in Source", u"Ctrl+F10"_s,
              line_or(u"back"_s, [this] { step_back(); }));
  run.add("Step into: one phase, or a call in Source", {u"F11"_s},
          line_or(u"into"_s, [this] { step_one_phase(); }));
  run.add("Step out: to the next notable event, or the caller in Source", {u"Shift+F11"_s},
          line_or(u"out"_s, [this] {
            player_->stop();
            session_->stepper().step_notable();
          }));
  run.add("Step size\u2026", {}, [this] { show_granularity_menu(); });
  const auto line_step = [&](const char* label, const QString& key, const QString& how) {
    run.add_key(label, key, [this, how] { shell().act_in_source(u"line "_s + how); });
  };
  line_step("Source: next line", u"Alt+Down"_s, u"over"_s);
  line_step("Source: previous line", u"Alt+Up"_s, u"back"_s);
  line_step("Source: into the call", u"Alt+Shift+Down"_s, u"into"_s);
  line_step("Source: out of the function", u"Alt+Shift+Up"_s, u"out"_s);
  run.add_line();
  run.add("Continue", {u"F5"_s, u"F8"_s}, [this] { tools_->continue_button()->click(); });
  run.add("Reverse continue", {u"Shift+F5"_s, u"Shift+F8"_s},
          [this] { tools_->reverse()->click(); });
  run.add("Run to", {u"Ctrl+F5"_s}, [this] { show_goals(); });
  commands_.back().more = goals_;
  run.add("Settle: run until all requests are answered and applied", {},
          [this] { run_by_hand(u"settle"_s); });
  run.add("Play and pause", {u"Space"_s, u"Ctrl+Space"_s}, [this] { player_->toggle(); });
  run.add_key("Play slower", u"Ctrl+["_s, [this] { player_->set_speed(player_->speed() - 1); });
  run.add_key("Play faster", u"Ctrl+]"_s, [this] { player_->set_speed(player_->speed() + 1); });
  run.add_line();
  add_lab_commands();
  add_breakpoint_commands();
  add_past_commands();
}

// In the past it follows the recorded steps, as Step does, instead of starting a branch.
void MainWindow::step_one_phase() {
  run_by_hand(session_->timeline().at_tip() ? u"step phase"_s : u"forward"_s);
}

void MainWindow::add_breakpoint_commands() {
  const MenuPart run{commands_, Menu::Run, phrase("Breakpoints")};
  run.add("Add a breakpoint\u2026", {u"F9"_s}, [this] { draft(u"break leader != none"_s); });
  run.add("Delete all breakpoints", {}, [this] { session_->execute(u"delete"_s); });
}

void MainWindow::show_form(const QString& id) {
  if (session_->is_busy()) return;
  auto form = make_form(id.toStdString(), session_->world(), session_->selected());
  if (!form) return notices_->complain(form.error());
  if (form_ != nullptr) form_->close();
  if (!shows_shell()) show_shell();
  // While the run plays, a request is there to be watched, and must not skip to its response.
  const auto background = std::ranges::find(form->fields, "background", &FormField::name);
  if (player_->is_playing() && background != form->fields.end()) background->value = "1";
  FormValues values = form_memory_.recall(*form, session_->selected());
  auto* dialog = new FormDialog(*std::move(form), std::move(values), session_, &theme_, this);
  connect(dialog, &QDialog::accepted, this,
          [this, dialog] { form_memory_.remember(dialog->form(), dialog->values()); });
  form_ = dialog;
  form_->move(
      mapToGlobal(QPoint((width() - form_->width()) / 2, views_->mapTo(this, QPoint()).y() + 8)));
  form_->show();
  form_->activateWindow();
}

void MainWindow::add_lab_commands() {
  const MenuPart run{commands_, Menu::Run};
  const auto act = [&](const char* label, const char* key, const std::function<void()>& what) {
    run.add(label, {q(key)}, [this, what] {
      if (session_->lab().is_open()) return what();
      notices_->show_notice({.message = phrase("No lab is open. File > Start page lists them.")});
    });
    commands_.back().is_offered = [this] { return session_->lab().is_open(); };
  };
  act("Continue the lab", "Ctrl+Return", [this] {
    shell().raise_panel(q(kGuidePanel));
    guide().go_on();
  });
  act("Restart this part of the lab", "Ctrl+L",
      [this] { session_->lab_player().begin_task_again(); });
  act("Show a solution (forfeits this part's points)", "Ctrl+Shift+L",
      [this] { session_->lab_player().show_way(); });
  act("Your score in the lab", "Ctrl+R", [this] { show_view(WindowView::Result); });
}

void MainWindow::add_past_commands() {
  const MenuPart past{commands_, Menu::Run, phrase("Time and branches")};
  past.add("Go to the first step", {u"Home"_s}, [this] { session_->jump(0); });
  past.add("Go to the last step", {u"End"_s},
           [this] { session_->jump(session_->steps().marks().size()); });
  past.add("Branch here", {}, [this] { session_->execute(u"branch"_s); });
  past.add("Crash just before the selected step", {}, [this] { crash_before_selected(); });
  past.add("Compare with this step from now on", {}, [this] { session_->narrator().pin_base(); });
  past.add("Compare with the previous step", {}, [this] { session_->narrator().unpin_base(); });
}

// Crashes the member that would take the selected step or receive the selected message.
void MainWindow::crash_before_selected() {
  const NextRow* row = shell().next_steps()->chosen();
  const std::uint32_t member = row == nullptr ? session_->selected().member : row->ref.member;
  session_->execute(u"crash n"_s + q(member == 0 ? session_->shown_member() : member));
}

}  // namespace orrery::gui
