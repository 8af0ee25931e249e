// Groups the panels by topic for the menus of both front ends.
#pragma once

#include <string_view>
#include <vector>

#include "gui/session/layouts.h"
#include "sim/world.h"

namespace orrery::gui {

struct PanelGroup {
  std::string_view title;
  std::vector<std::string_view> panels;
};

// Leaves out the panels that the front end lacks or that do not apply to this run's members, and empty groups. The lab
// guide and Why? are in no group, because they open with their subject.
std::vector<PanelGroup> panel_groups(const sim::World& world, const HasPanel& has_panel);

}  // namespace orrery::gui
