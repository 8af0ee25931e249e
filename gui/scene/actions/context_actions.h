// Lists the actions available for the selected item, each with its label, shortcut key and console command. A single
// table (context_actions.cc) defines them, so menus, keys and the console cannot disagree. Only currently possible
// actions are listed, and the effect of a delivery is previewed on a copy of the world.
#pragma once

#include <string>
#include <vector>

#include "gui/scene/base/picture.h"
#include "sim/world.h"

namespace orrery::scene {

struct Choice {
  Icon icon = Icon::None;
  std::string label;              // "Crash n2: its memory is lost"
  std::string then = {};          // its effect; may be empty
  std::string key = {};           // "X", "Enter"; empty = none
  std::string command = {};       // a console command; empty = use `look` or `more`
  bool is_draft = false;          // let the user edit the command before it runs
  std::string look = {};          // the panel that shows more, or an action of Why?
  std::vector<Choice> more = {};  // a submenu
};

struct Choices {
  std::string title;  // "n3", "n3 to n2: hello = world2"
  std::vector<Choice> rows = {};
};

// Returns no rows if the item no longer exists or has no actions.
Choices choices_for(const sim::World& world, const Ref& ref);

// Further rows go into a final "More" submenu.
inline constexpr std::size_t kMenuRows = 8;
std::vector<Choice> menu_rows(std::vector<Choice> rows);

// Finds the action with this shortcut key, including in submenus. Null if there is none.
const Choice* find_choice(const std::vector<Choice>& rows, const std::string& key);

}  // namespace orrery::scene
