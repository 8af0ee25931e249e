// Builds the scene from which a panel draws its picture, for both front ends.
#pragma once

#include <cstdint>
#include <string_view>

#include "gui/scene/base/scene.h"

namespace orrery::gui {

class Controller;

// What only the front end knows about a panel.
struct PanelState {
  std::string_view name = {};  // empty for a picture that is no panel
  scene::Metrics metrics = {};
  scene::Rect visible = {};  // the part of the picture that is in the viewport
  scene::Ref selected = {};
  std::uint32_t member = 1;
  scene::ViewState view = {};
  bool is_at_rest = false;
  bool offers_member = true;  // that the headline is about, if the panel shows another
};

scene::Scene panel_scene(const Controller& controller, const PanelState& panel);

// The view action with which a panel follows a move of the cursor; empty if it stays as it is.
std::string_view action_after_move(const Controller& controller, std::string_view panel);

}  // namespace orrery::gui
