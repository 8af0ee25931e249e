// Defines the Run menu.
#include "gui/qt/window/main_window.h"
#include "gui/qt/window/window_commands.h"
#include "script/console/syntax/command_table.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

// Shortens a menu label at a word boundary.
QString cut_short(const QString& text) {
  constexpr qsizetype kLongest = 60;
  if (text.size() <= kLongest) return text;
  const QString kept = text.left(text.lastIndexOf(u' ', kLongest));
  return kept + u"\u2026"_s;
}

// Lists the language's commands. One without arguments runs at once; the others open their example for editing.
void add_every_command(MainWindow& window, QMenu* all) {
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
    const auto act = [&window, example, is_whole = row.usage.empty()] {
      window.pages().return_to_shell();
      if (is_whole) {
        window.session().attempt(example);
      } else {
        window.controls().draft(example);
      }
    };
    // An ampersand is no mnemonic.
    const QString text = q(row.name) + u'\t' + cut_short(help);
    group->addAction(QString(text).replace(u'&', u"&&"_s), &window, act)->setToolTip(help);
  }
}

void add_lab_commands(MainWindow& window, const MenuPart& run) {
  const auto act = [&](const char* label, const char* keys, const std::function<void()>& what) {
    run.show_while(run.add(label, q(keys).split(u' '), what),
                   [&window] { return window.session().lab().is_open(); });
  };
  act("Continue the lab", "Ctrl+Return Ctrl+Enter", [&window] {
    window.shell().raise_panel(q(kGuidePanel));
    window.guide().go_on();
  });
  act("Restart this part of the lab", "Ctrl+L",
      [&window] { window.session().lab_player().begin_task_again(); });
  act("Show a solution (forfeits this part's points)", "Ctrl+Shift+L",
      [&window] { window.session().lab_player().show_way(); });
  act("Your score in the lab", "Ctrl+R", [&window] { window.show_view(WindowView::Result); });
}

void add_breakpoint_commands(MainWindow& window, const MenuPart& run) {
  run.add("Add a breakpoint\u2026", {u"F9"_s},
          [&window] { window.controls().draft(u"break leader != none"_s); });
  run.add("Delete all breakpoints", {}, [&window] { window.session().execute(u"delete"_s); });
}

void add_past_commands(MainWindow& window, const MenuPart& past) {
  past.add("Go to the first step", {u"Home"_s}, [&window] { window.session().jump(0); });
  past.add("Go to the last step", {u"End"_s},
           [&window] { window.session().jump(window.session().steps().marks().size()); });
  past.add("Mark this step", {u"Ctrl+M"_s}, [&window] { window.marks().apply(u"marks add"_s); });
  past.add("Branch here", {}, [&window] { window.session().execute(u"branch"_s); });
  past.add("Crash just before the selected step", {},
           [&window] { window.controls().crash_before_selected(); });
  past.add("Compare with this step from now on", {},
           [&window] { window.session().narrator().pin_base(); });
  past.add("Compare with the previous step", {},
           [&window] { window.session().narrator().unpin_base(); });
}

}  // namespace

void add_run_commands(MainWindow& window, const MenuPart& run) {
  const auto line_or = [&window](const QString& how, auto elsewhere) {
    return [&window, how, elsewhere] {
      window.shell().steps_by_line() ? window.shell().act_in_source(u"line "_s + how) : elsewhere();
    };
  };
  run.add("Step", {u"Right"_s}, [&window] { window.controls().step(); });
  run.add("Back", {u"Left"_s}, [&window] { window.controls().step_back(); });
  run.add_key("Step over: a step, or a line in Source", u"F10"_s,
              line_or(u"over"_s, [&window] { window.controls().step(); }));
  run.add_key("Step back: a step, or a line in Source", u"Ctrl+F10"_s,
              line_or(u"back"_s, [&window] { window.controls().step_back(); }));
  run.add("Step into: one phase, or a call in Source", {u"F11"_s},
          line_or(u"into"_s, [&window] { window.controls().step_one_phase(); }));
  run.add("Step out: to the next notable event, or the caller in Source", {u"Shift+F11"_s},
          line_or(u"out"_s, [&window] {
            window.player().stop();
            window.session().stepper().step_notable();
          }));
  run.add("Step size\u2026", {}, [&window] { window.controls().show_granularity_menu(); });
  const auto line_step = [&](const char* label, const QString& key, const QString& how) {
    run.add_key(label, key, [&window, how] { window.shell().act_in_source(u"line "_s + how); });
  };
  line_step("Source: next line", u"Alt+Down"_s, u"over"_s);
  line_step("Source: previous line", u"Alt+Up"_s, u"back"_s);
  line_step("Source: into the call", u"Alt+Shift+Down"_s, u"into"_s);
  line_step("Source: out of the function", u"Alt+Shift+Up"_s, u"out"_s);
  run.add_line();
  run.add("Continue", {u"F5"_s, u"F8"_s}, [&window] { window.tools().continue_button()->click(); });
  run.add("Reverse continue", {u"Shift+F5"_s, u"Shift+F8"_s},
          [&window] { window.tools().reverse()->click(); });
  run.menu->addMenu(window.controls().goals());
  run.add_key("Run to", u"Ctrl+F5"_s, [&window] { window.controls().show_goals(); });
  run.add("Settle: run until all requests are answered and applied", {},
          [&window] { window.controls().run_by_hand(u"settle"_s); });
  run.add("Play and pause", {u"Space"_s, u"Ctrl+Space"_s}, [&window] { window.player().toggle(); });
  run.add_key("Play slower", u"Ctrl+["_s,
              [&window] { window.player().set_speed(window.player().speed() - 1); });
  run.add_key("Play faster", u"Ctrl+]"_s,
              [&window] { window.player().set_speed(window.player().speed() + 1); });
  run.add_line();
  add_lab_commands(window, run);
  add_breakpoint_commands(window, run.add_submenu("Breakpoints"));
  add_past_commands(window, run.add_submenu("Time and branches"));
  add_every_command(window, run.add_submenu("All commands").menu);
}

}  // namespace orrery::gui
