// WindowCommand: something that the window can be told, with its words, its place in the menus and its keys.
//   used by: MainWindow    uses: Qt
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include <QString>
#include <QStringList>

#include "gui/qt/paint/qt_strings.h"

class QMenu;

namespace orrery::gui {

struct WindowCommand {
  enum class Menu : std::uint8_t { File, Run, Faults, View, Help };
  Menu menu = Menu::File;
  QString group = {};     // a menu within the menu; empty = none
  QString words = {};     // empty = a line between two others
  QStringList keys = {};  // "N", "Ctrl+O"; the first stands in the menu, the others do the same
  std::function<void()> act = {};
  QMenu* more = nullptr;  // stands there as a menu of its own, which `act` opens
};

// A menu, or a group within it, that commands are added to.
struct MenuPart {
  std::vector<WindowCommand>& all;
  WindowCommand::Menu menu;
  QString group = {};

  void add(const char* words, const QStringList& keys, std::function<void()> act) const {
    all.push_back({menu, group, phrase(words), keys, std::move(act)});
  }

  void add_line() const { all.push_back({.menu = menu}); }
};

}  // namespace orrery::gui
