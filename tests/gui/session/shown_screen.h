// Draws the panels that a front end would show for a controller: at rest, with their guest, or as a link features them.
#pragma once

#include <algorithm>
#include <map>
#include <string>

#include "gui/session/explainer.h"
#include "gui/session/panel_placement.h"
#include "tests/gui/session/sentence_check.h"

namespace orrery::gui {

inline scene::Scene panel_scene(HeadlessController& on, const std::string& name, scene::Size size) {
  const scene::PictureRow* row = scene::find_picture_row(name);
  scene::Scene scene{
      .now = on.world(),
      .before = on.base(),
      .selected = on.selected(),
      .member = row == nullptr ? on.shown_member() : on.view_members().member_for(row->topic),
      .evidence = on.cursor_narration().evidence,
      .detail = on.detail(),
      .viewport_size = size,
      .visible = scene::Rect({}, size),
      .steps = &on.steps(),
      .is_at_rest = true};
  on.explainer().complete(scene, name);
  on.view_members().offer_member(scene, name);
  return scene;
}

inline scene::Picture draw_panel(HeadlessController& on, const std::string& name,
                                 scene::Size size) {
  return scene::picture_row(name).draw(on, panel_scene(on, name, size));
}

inline PanelPlacement placement_in(HeadlessController& on, const LayoutNode& root) {
  ShownPanels shown{.member = on.view_members().member_for(scene::MemberTopic::Store)};
  for_each_panel(root, {1400, 600}, [&](const std::string& name, scene::Size /*size*/) {
    shown.front.push_back(name);
    const bool may_be_empty =
        scene::find_picture_row(name) != nullptr && name != "cluster" && name != "raft-logs";
    const bool is_list = name == "breakpoints" || name == "pinned";
    if (is_list || (may_be_empty && draw_panel(on, name, {240, 120}).is_empty()))
      shown.empty.push_back(name);
  });
  return place_panels(on, shown);
}

inline void apply_placement(LayoutNode& node, const PanelPlacement& placement) {
  if (!node.panels.empty() && node.panels.front() == placement.room)
    node.panels = {placement.guest};
  if (!node.panels.empty() && std::ranges::count(placement.absent, node.panels.front()) > 0)
    node.panels.clear();
  for (LayoutNode& part : node.parts) apply_placement(part, placement);
  std::erase_if(node.parts,
                [](const LayoutNode& one) { return one.panels.empty() && one.parts.empty(); });
}

// By the names of their views.
inline std::map<std::string, scene::Picture> shown_screen(HeadlessController& on,
                                                          std::string_view layout,
                                                          scene::Size window = {1366, 768}) {
  const std::vector<std::string>& featured = on.explainer().featured_panels();
  LayoutNode root =
      featured.empty() ? find_layout(layout)->layout->root : arrange_featured(featured);
  if (featured.empty()) apply_placement(root, placement_in(on, root));
  std::map<std::string, scene::Picture> out;
  for_each_panel(root, dock_size(window, on.explainer().is_open()),
                 [&](const std::string& name, scene::Size size) {
                   if (scene::find_picture_row(name) != nullptr)
                     out[name] = draw_panel(on, name, size);
                 });
  return out;
}

}  // namespace orrery::gui
