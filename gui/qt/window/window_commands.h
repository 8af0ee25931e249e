// The commands of the menu bar, one menu to a file. They use only what MainWindow offers to anyone.
//   in: file_menu.cc, edit_menu.cc, run_menu.cc, view_menu.cc, help_menu.cc
#pragma once

#include "gui/qt/window/menus.h"

namespace orrery::gui {

class MainWindow;

void add_file_commands(MainWindow& window, const MenuPart& file);
void add_edit_commands(MainWindow& window, const MenuPart& edit);
void add_run_commands(MainWindow& window, const MenuPart& run);
void add_view_commands(MainWindow& window, const MenuPart& view);
void add_help_commands(MainWindow& window, const MenuPart& help);

}  // namespace orrery::gui
