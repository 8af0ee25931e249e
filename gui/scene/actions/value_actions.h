// These functions build the debugger's menu rows for values: "Break when this changes", "Go to last change" and
// "Pin". Each row is a console command, so the Qt debugger and the web app offer the same ones.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "gui/scene/actions/context_actions.h"

namespace orrery::scene {

// Returns the three rows for an expression of the command language, such as "n1.term".
std::vector<Choice> value_choices(const std::string& expression);

// Returns the three rows for an item of a view. If the item has several values, as a member does, each row opens a
// submenu of them. Returns no rows if no expression describes the item.
std::vector<Choice> value_choices(const sim::World& world, const Ref& ref);

// The "Add" menus of the Breakpoints and Pinned values panels.
std::vector<Choice> breakpoint_choices(std::uint32_t member);
std::vector<Choice> pin_choices(std::uint32_t member);

}  // namespace orrery::scene
