// A WindowCommand is one menu item: its label, its place in the menus, its shortcuts and its action.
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
  enum class Menu : std::uint8_t { File, Edit, Run, View, Help };
  Menu menu = Menu::File;
  QString group = {};     // the submenu; empty for none
  QString label = {};     // empty for a separator
  QStringList keys = {};  // such as "N" or "Ctrl+O"; the menu shows the first
  std::function<void()> act = {};
  QMenu* more = nullptr;  // if set, the item is this submenu, which `act` opens
  // Both are asked whenever the menu opens. Without them, the item has no tick, and is always there.
  std::function<bool()> is_ticked = {};
  std::function<bool()> is_offered = {};
  bool is_in_menu = true;  // otherwise only its keys run it, and Help > Keyboard shortcuts lists it
};

// Adds commands to one menu or submenu.
struct MenuPart {
  std::vector<WindowCommand>& all;
  WindowCommand::Menu menu;
  QString group = {};

  void add(const char* label, const QStringList& keys, std::function<void()> act) const {
    all.push_back({menu, group, phrase(label), keys, std::move(act)});
  }

  void add_key(const char* label, const QString& key, std::function<void()> act) const {
    add(label, {key}, std::move(act));
    all.back().is_in_menu = false;
  }

  void add_choice(const char* label, const QStringList& keys, std::function<bool()> is_ticked,
                  std::function<void()> act) const {
    add(label, keys, std::move(act));
    all.back().is_ticked = std::move(is_ticked);
  }

  void add_line() const { all.push_back({.menu = menu}); }
};

}  // namespace orrery::gui
