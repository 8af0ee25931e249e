#include "gui/browser/core/layout_json.h"

#include <algorithm>
#include <string>
#include <vector>

#include "base/json.h"
#include "gui/session/layouts.h"

namespace orrery::browser {
namespace {

Json layout_node_json(const gui::LayoutNode& node) {
  static constexpr std::array kKinds{"stack", "row", "column"};
  Json parts = Json::array();
  for (const gui::LayoutNode& one : node.parts) parts.push_back(layout_node_json(one));
  return {{"kind", kKinds.at(static_cast<std::size_t>(node.kind))},
          {"share", node.share},
          {"panels", node.panels},
          {"parts", std::move(parts)}};
}

Json cover_json(const gui::LayoutCover& cover) {
  return {{"root", cover.root ? layout_node_json(*cover.root) : Json()},
          {"answer", cover.answer},
          {"why_share", cover.has_why_column ? gui::kWhyColumnShare : 0},
          {"width_with_scenario", cover.width_with_scenario},
          {"width_with_opened_scenario", cover.width_with_opened_scenario}};
}

bool shows_panel(const gui::LayoutNode& node, std::string_view panel) {
  return std::ranges::count(node.panels, panel) > 0 ||
         std::ranges::any_of(node.parts, [&](const auto& one) { return shows_panel(one, panel); });
}

// The Debugger, unless only another layout has a place for the panel.
gui::LayoutChoice layout_showing(std::string_view panel) {
  const gui::LayoutSpec* debugger = gui::find_layout("debugger")->layout;
  const auto shows = [&](const gui::LayoutSpec& one) { return shows_panel(one.root, panel); };
  const auto other = std::ranges::find_if(gui::layouts(), shows);
  return {shows(*debugger) || other == gui::layouts().end() ? debugger : &*other, panel};
}

}  // namespace

Json layouts_json() {
  Json out = Json::array();
  for (const gui::LayoutSpec& one : gui::layouts()) {
    out.push_back({{"name", one.name}, {"title", one.title}, {"in_switcher", one.is_in_switcher}});
  }
  return out;
}

Json layout_answer(PageSession& session, const Json& question) {
  const auto panels = question.at("panels").get<std::vector<std::string>>();
  const auto has_panel = [&](std::string_view one) { return std::ranges::count(panels, one) > 0; };
  const auto name = question.at("name").get<std::string>();
  const auto requested_focus = question.value("focus", std::string());
  const gui::LayoutChoice choice =
      gui::find_layout(name).value_or(layout_showing(gui::find_panel(name, has_panel)));
  const std::string_view shown =
      requested_focus.empty() ? choice.focus : std::string_view(requested_focus);
  const std::string focus(shown.empty() ? shown : gui::find_panel(shown, has_panel));
  const gui::LayoutSpec& layout = *choice.layout;
  const bool has_program = !session.world().config().program.empty();
  const gui::LayoutNeeds needs{.has_guide = true,
                               .focus = focus,
                               .has_program = has_program,
                               .has_one_large_view = question.value("one_large_view", false)};
  const gui::LayoutNode root = gui::arrange(layout, has_panel, needs);
  const gui::ScenarioColumn scenario = gui::scenario_column(layout, needs);
  return {{"name", layout.name},
          {"root", layout_node_json(root)},
          {"host", gui::host_of(layout, has_program)},
          {"has_program", has_program},
          {"focus", focus},
          {"granularity", kGranularityNames.at(static_cast<std::size_t>(layout.granularity))},
          {"no_cover", cover_json(gui::no_cover(layout, needs))},
          {"max_stacks_when_cramped", gui::kMaxStacksWhenCramped},
          {"scenario_share", scenario.share},
          {"text_percent", layout.text_percent}};
}

Json cover_answer(PageSession& session, const Json& question) {
  const auto choice = gui::find_layout(question.at("name").get<std::string>());
  if (!choice) return {{"error", "there is no such layout"}};
  const gui::LayoutNeeds needs{.has_program = !session.world().config().program.empty(),
                               .has_one_large_view = question.value("one_large_view", false)};
  return cover_json(gui::cover_layout(session, *choice->layout, needs,
                                      question.value("featured", std::vector<std::string>())));
}

}  // namespace orrery::browser
