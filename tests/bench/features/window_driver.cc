// Types lines into a real window for tests/bench/features/run. It reads them from standard input, and answers an empty
// line with "done", or with the first error since the last one. `:open FILE` and `:lab FOLDER` open those as the File
// menu does, `:map` opens "What could go wrong?", and `:marks` draws the marks as their export does.
#include <iostream>
#include <string>
#include <unistd.h>

#include <QApplication>
#include <QSocketNotifier>

#include "base/allocator.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/window/main_window.h"
#include "gui/session/figure/slide_export.h"
#include "gui/session/scenario_panels.h"

namespace orrery::gui {
namespace {

// Returns the error, or an empty string.
std::string type_line(MainWindow& window, Session& session, const std::string& line) {
  if (line.starts_with(":open ") || line.starts_with(":lab "))
    return window.open(q(line.substr(line.find(' ') + 1))) ? "" : "the file does not open";
  if (line == ":map") {
    session.scenario_panels().apply("outcomes open");
    return session.scenario_panels().map_model().problem;
  }
  if (line == ":marks") {
    const auto files = session.files()
                           .share_marks("svg", course::SharedData::All)
                           .and_then([](const auto& branches) { return export_svg(branches); });
    return files ? "" : files.error().detail;
  }
  return session.execute(q(line)) ? "" : line + ": " + session.error_message().toStdString();
}

int drive_window() {
  Session session;
  const Theme theme(Theme::Mode::Light);
  apply_theme(theme);
  MainWindow window(&session, theme);
  window.resize(1280, 800);
  window.show_view(WindowView::Debugger);
  window.show();
  QSocketNotifier input(STDIN_FILENO, QSocketNotifier::Read);
  QObject::connect(&input, &QSocketNotifier::activated, &window, [&] {
    input.setEnabled(false);
    std::string error;
    for (std::string line; std::getline(std::cin, line) && !line.empty();) {
      if (error.empty()) error = type_line(window, session, line);
      QCoreApplication::processEvents();
    }
    std::cout << (error.empty() ? "done" : error) << '\n' << std::flush;
    std::cin ? input.setEnabled(true) : QCoreApplication::exit();
  });
  return QApplication::exec();
}

}  // namespace
}  // namespace orrery::gui

int main(int argc, char** argv) {
  orrery::ask_for_large_pages();
  const QApplication application(argc, argv);
  return orrery::gui::drive_window();
}
