#include "gui/session/panel_action.h"

#include <algorithm>
#include <array>
#include <vector>

#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::gui {
namespace {

struct ActionForm {
  std::string_view verb;
  std::string_view names;
  bool takes_text = false;
};

// Any other verb takes a line, or nothing.
constexpr std::array kActionForms{
    ActionForm{"scenario line", "line top"},
    ActionForm{"scenario insert", "line below"},
    ActionForm{"scenario drag", "line phase onto top across"},
    ActionForm{"scenario crash", "member begin revision"},
    ActionForm{"scenario fix", "draft", true},
    ActionForm{"scenario add", "", true},
    ActionForm{"scenario paste", "", true},
    ActionForm{"scenario prompt", "", true},
    ActionForm{"scenario draft", "", true},
    ActionForm{"outcomes try", "row column"},
    ActionForm{"outcomes drag", "phase row first last across"},
    ActionForm{"outcomes preview", "find"},
    ActionForm{"outcomes menu", "", true},
    ActionForm{"outcomes fault", "", true},
    ActionForm{"outcomes find", "", true},
};

std::string take_first_word(std::string_view& rest) {
  const std::string word(rest.substr(0, rest.find(' ')));
  rest.remove_prefix(std::min(word.size() + 1, rest.size()));
  return word;
}

}  // namespace

std::string PanelAction::word(std::string_view name) const {
  const auto found = arguments.find(name);
  return found == arguments.end() ? "" : found->second;
}

std::optional<std::size_t> PanelAction::number(std::string_view name) const {
  return whole_number<std::size_t>(word(name));
}

PanelAction parse_panel_action(std::string_view action) {
  PanelAction out{.panel = take_first_word(action), .verb = take_first_word(action)};
  const auto found = std::ranges::find(kActionForms, out.panel + " " + out.verb, &ActionForm::verb);
  const ActionForm form = found == kActionForms.end() ? ActionForm{"", "line"} : *found;
  const std::vector<std::string_view> names = split_fields(form.names);
  while (!action.empty() && out.arguments.size() < names.size()) {
    const std::string word = take_first_word(action);
    const auto free = std::ranges::find_if(
        names, [&](std::string_view name) { return !out.arguments.contains(name); });
    const std::size_t equals = word.find('=');
    if (equals == std::string::npos) {
      out.arguments[std::string(*free)] = word;
    } else {
      out.arguments[word.substr(0, equals)] = word.substr(equals + 1);
    }
  }
  if (form.takes_text) out.text = action;
  return out;
}

}  // namespace orrery::gui
