// Provides one offscreen QApplication for all tests of a program, and the location of the labs.
//   used by: tests/gui
#pragma once

#include <algorithm>
#include <array>
#include <string>

#include <QApplication>
#include <QString>
#include <QTextStream>

#include "gui/qt/paint/theme.h"
#include "source_dir.h"

namespace orrery::gui::testing {

// What the offscreen platform can't do, and says each time: it has no window manager and no other programs.
inline bool is_of_platform(const QString& text) {
  constexpr std::array kWithoutScreen{"propagateSizeHints()", "raise()", "grabbing the keyboard",
                                      "grabbing the mouse"};
  return text.startsWith(QLatin1String("This plugin does not support")) &&
         std::ranges::any_of(kWithoutScreen,
                             [&](const char* what) { return text.endsWith(QLatin1String(what)); });
}

inline QApplication& application() {
  static int count = 1;
  static std::string name = "gui_test";
  static std::array<char*, 2> arguments{name.data(), nullptr};
  static QApplication* app = [] {
    // tests/gui/under_xvfb sets ORRERY_X11 for its own display.
    qputenv("QT_QPA_PLATFORM", qEnvironmentVariableIsSet("ORRERY_X11") ? "xcb" : "offscreen");
    qInstallMessageHandler([](QtMsgType, const QMessageLogContext&, const QString& text) {
      if (!is_of_platform(text)) QTextStream(stderr) << text << "\n";
    });
    auto* made = new QApplication(count, arguments.data());
    apply_theme(Theme());
    return made;
  }();
  return *app;
}

inline QString lab_path(const char* name) {
  return QStringLiteral(ORRERY_SOURCE_DIR "/labs/") + QString::fromLatin1(name);
}

}  // namespace orrery::gui::testing
