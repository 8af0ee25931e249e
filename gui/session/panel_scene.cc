#include "gui/session/panel_scene.h"

#include "gui/session/controller.h"
#include "gui/session/explainer.h"
#include "gui/session/scenario_panels.h"

namespace orrery::gui {

scene::Scene panel_scene(const Controller& controller, const PanelState& panel) {
  scene::Scene out{.now = controller.world(),
                   .before = controller.base(),
                   .selected = panel.selected,
                   .member = panel.member,
                   .evidence = controller.cursor_narration().evidence,
                   .detail = controller.detail(),
                   .metrics = panel.metrics,
                   .viewport_size = panel.visible.size(),
                   .visible = panel.visible,
                   .view = panel.view,
                   .steps = &controller.steps(),
                   .hides_commit = controller.lab_player().hides_commit(),
                   .hidden_faults = controller.lab_player().hidden_faults(),
                   .is_at_rest = panel.is_at_rest};
  // Hashing the stores takes time, and no other view shows the result.
  for (std::uint32_t no = 1; panel.name == "metrics" && no <= out.now.member_count(); ++no)
    out.badges.push_back(controller.hash_badge(no));
  if (panel.name.empty()) return out;
  controller.explainer().complete(out, panel.name);
  if (panel.offers_member) controller.view_members().offer_member(out, panel.name);
  return out;
}

std::string_view action_after_move(const Controller& controller, std::string_view panel) {
  // A click in the map moves the cursor, and its rows must stay under the pointer.
  if (panel == kOutcomesPanel) return {};
  return controller.view_members().holds_views() ? "hold" : "follow";
}

}  // namespace orrery::gui
