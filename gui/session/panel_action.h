// PanelAction is a view action of the Scenario panel or of the map, with its arguments by name:
//   scenario drag line=@7 over onto=@9 top=1 250
// A word without a name takes the first free one of its verb (panel_action.cc: kActionForms). The front ends add a
// drag's phase and the pointer's place that way (Item::drag), and earlier releases named no argument.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace orrery::gui {

struct PanelAction {
  std::string panel;
  std::string verb;
  std::map<std::string, std::string, std::less<>> arguments = {};
  std::string text = {};  // what the user has typed, for a verb that takes it

  // Empty if it is missing.
  std::string word(std::string_view name) const;
  std::optional<std::size_t> number(std::string_view name) const;
};

PanelAction parse_panel_action(std::string_view action);

}  // namespace orrery::gui
