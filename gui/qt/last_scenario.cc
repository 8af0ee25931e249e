#include "gui/qt/last_scenario.h"

#include <QFile>
#include <QTimer>

#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/window/main_window.h"
#include "platform/files.h"
#include "platform/own_files.h"
#include "script/console/release_options.h"
#include "script/console/shell/shell_operators.h"

namespace orrery::gui {

namespace {

// The commands that began before step `end`. Unlike saving a script, this replays nothing.
std::string commands_before(const sim::Timeline& timeline, sim::BranchId id, std::size_t end) {
  const sim::Branch& branch = timeline.branches()[id];
  std::string out =
      id == 0 ? "" : commands_before(timeline, branch.parent, std::min(branch.fork, end));
  for (const sim::CommandMark& command : branch.commands) {
    if (command.at < end) out += script::with_shell_syntax_quoted(command.line) + "\n";
  }
  return out;
}

void keep_in(const QString& folder, const QString& file, const std::string& script) {
  const platform::OwnedFolder build(QFile::encodeName(folder).toStdString());
  (void)platform::write_own_file(QFile::encodeName(file).toStdString(), script,
                                 {.is_private = true, .is_synced = false});
}

}  // namespace

void keep_last_scenario(MainWindow& window, Session& session, const QString& folder,
                        bool is_offered) {
  const QString last = folder + QStringLiteral("/last-scenario.crank");
  const QString offered = folder + QStringLiteral("/earlier-scenario.crank");
  if (is_offered && QFile::exists(last)) {
    keep_in(folder, offered,
            platform::read_file(QFile::encodeName(last).toStdString()).value_or(""));
    window.notices().show_notice({.message = phrase("This Orrery has your changes."),
                                  .act = phrase("Run the last scenario on them"),
                                  .on_act = [&window, &session, offered] {
                                    if (window.open(offered)) session.files().play_to_harm();
                                  }});
  }
  // The window is often ended by Ctrl+C in its terminal, so the file cannot wait for the exit.
  auto* timer = new QTimer(&window);
  timer->setSingleShot(true);
  QObject::connect(&session, &Session::history_changed, timer, [timer] { timer->start(300); });
  QObject::connect(timer, &QTimer::timeout, &session, [&session, timer, folder, last] {
    if (session.is_busy()) return timer->start();
    const sim::Timeline& timeline = session.timeline();
    const std::string commands =
        commands_before(timeline, timeline.branch(), session.branch().length());
    if (commands.empty() || course::holds_disks(timeline)) return;
    keep_in(folder, last, script::cluster_line(timeline.config()) + "\n" + commands);
  });
}

}  // namespace orrery::gui
