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
  std::string words;              // "Crash n2: its memory is lost"
  std::string then = {};          // what comes of it; may be empty
  std::string key = {};           // "X", "Enter"; empty = none
  std::string command = {};       // a line of the console; empty = it leads to `look` or `more`
  bool is_draft = false;          // the reader may want to change the line before it is done
  std::string look = {};          // the panel that shows more: "inspector", "logs", ...
  std::vector<Choice> more = {};  // opens as a menu of its own
};

struct Choices {
  std::string title;  // "n3", "n3 to n2: hello = world2"
  std::vector<Choice> rows = {};
};

// No rows: the thing is gone, or nothing can be done with it.
Choices choices_for(const sim::World& world, const Ref& ref);

// At most so many rows are shown at once; the others stand behind a last one, "More".
inline constexpr std::size_t kMenuRows = 8;
std::vector<Choice> menu_rows(std::vector<Choice> rows);

// The one with this key, also among `more`; null = none.
const Choice* find_choice(const std::vector<Choice>& rows, const std::string& key);

// Crash, start again, cut off, clock: each opens a choice of whom.
std::vector<Choice> fault_choices(const sim::World& world);

}  // namespace orrery::scene
