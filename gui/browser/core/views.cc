#include "gui/browser/core/views.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "base/json.h"
#include "base/text.h"
#include "gui/browser/core/browser_text_measurer.h"
#include "gui/browser/core/marks_json.h"
#include "gui/browser/core/picture_json.h"
#include "gui/scene/base/animation.h"
#include "gui/scene/base/canvas.h"
#include "gui/scene/scenario/scenario_views.h"
#include "gui/scene/views/panel_help.h"
#include "gui/scene/views/previews.h"
#include "gui/scene/views/view_registry.h"
#include "gui/scene/why/why_view.h"
#include "gui/session/explainer.h"
#include "gui/session/panel_scene.h"
#include "gui/session/presenter.h"
#include "gui/session/scenario_panels.h"
#include "gui/session/timeline_strip.h"

namespace orrery::browser {
namespace {

using scene::Picture;
using scene::Scene;

std::optional<Picture> draw_view(PageSession& session, std::string_view name, const Scene& scene) {
  if (name == gui::kWhyPanel) return scene::draw_why(scene);
  if (name == gui::kScenarioPanel)
    return draw_scenario(session.scenario_panels().lines_model(), scene);
  if (name == gui::kOutcomesPanel)
    return draw_outcomes(session.scenario_panels().map_model(), scene);
  if (name == gui::kSlidePanel) return session.presenter().draw_slide(scene);
  if (name == gui::kMarkRowPanel) return session.presenter().draw_row(scene);
  if (name == "timeline") return gui::draw_timeline(session, scene);
  if (std::ranges::count(scene::kSourcePanels, name, &scene::SourcePanelRow::name) > 0) {
    return session.source().draw(name, session.interpreter(), session.runs(), scene);
  }
  const scene::PictureRow* row = scene::find_picture_row(name);
  if (row == nullptr) return {};
  return row->draw(session, scene);
}

std::uint32_t member_of(const PageSession& session, const Json& question) {
  const std::uint32_t members = session.world().member_count();
  std::uint32_t wanted = question.value("member", 1U);
  const scene::PictureRow* row = scene::find_picture_row(question.at("view").get<std::string>());
  if (row != nullptr && question.contains("pinned")) {
    wanted = session.view_members().member_for(row->topic, ref_of(question.value("chosen", Json())),
                                               question.at("pinned").get<std::uint32_t>());
  }
  return std::clamp(wanted, 1U, std::max(members, 1U));
}

Scene scene_of(PageSession& session, const Json& question, const BrowserTextMeasurer& measurer) {
  scene::Size viewport_size(question.at("width").get<double>(),
                            question.at("height").get<double>());
  // An absent panel has no size, and asks only whether it is still empty.
  if (viewport_size.width() == 0 && viewport_size.height() == 0)
    viewport_size = scene::kSmallestPanel;
  const auto view = question.at("view").get<std::string>();
  const auto action = question.value("view_action", std::string());
  if (view == "timeline") session.hold_timeline(question.value("held", false));
  scene::ViewState& state = session.view_state(view);
  scene::apply_view_action(state, action);
  return gui::panel_scene(session, {.name = view,
                                    .metrics = measurer.metrics(),
                                    .visible = scene::Rect({}, viewport_size),
                                    .selected = ref_of(question.value("chosen", Json())),
                                    .member = member_of(session, question),
                                    .view = state,
                                    .is_at_rest = question.value("at_rest", false),
                                    .offers_member = question.contains("pinned")});
}

// The last two pictures of a view that differ, or that belong to different steps.
struct Shown {
  Picture before;
  Picture now;
  gui::CursorPosition at;
};

struct ShownViews {
  std::map<std::string, Shown> by_name;
  std::string latest;
};

ShownViews& shown() {
  static ShownViews all;
  return all;
}

// One step can make the page draw a panel several times, which must not end its transition.
bool take_next(const std::string& view, const Picture& picture, const gui::CursorPosition& at) {
  shown().latest = view;
  Shown& last = shown().by_name[view];
  if (std::exchange(last.at, at) != at || last.now.shapes != picture.shapes)
    last.before = std::exchange(last.now, picture);
  const bool is_alike = !last.before.parts.empty() && last.before.size == picture.size;
  return is_alike && scene::differs(last.before, last.now);
}

std::optional<Picture> draw_and_hold(PageSession& session, const Json& question,
                                     const BrowserTextMeasurer& measurer) {
  const auto name = question.at("view").get<std::string>();
  auto picture = draw_view(session, name, scene_of(session, question, measurer));
  if (picture) session.view_state(name).drawn = picture->framing;
  return picture;
}

// Each preview is the picture that a click would enlarge. The page has just asked for that of the large view.
Picture draw_preview_column(PageSession& session, const Json& question,
                            const BrowserTextMeasurer& measurer) {
  const auto action = question.value("view_action", std::string());
  if (action.starts_with(scene::kEnlargeAction))
    session.large_view().click(action.substr(scene::kEnlargeAction.size()));
  const auto large = question.value("large", std::string());
  Json of_view{{"width", question.value("large_width", 0.0)},
               {"height", question.value("large_height", 0.0)},
               {"chosen", question.value("chosen", Json())},
               {"pinned", question.value("pinned", 0U)},
               {"at_rest", true}};
  std::map<std::string, Picture> drawn;
  std::vector<scene::ViewPreview> previews;
  for (const std::string_view view : gui::kPreviewedViews) {
    const std::string name(view);
    of_view["view"] = name;
    const Shown& last = shown().by_name[name];
    const bool is_drawn = name == large && last.at == session.stand();
    if (!is_drawn) drawn[name] = draw_and_hold(session, of_view, measurer).value_or(Picture());
    previews.push_back({.name = name,
                        .title = scene::picture_row(name).title,
                        .picture = is_drawn ? &last.now : &drawn[name],
                        .is_large = name == large,
                        .is_chosen = name == session.large_view().chosen()});
  }
  return scene::draw_previews(previews, scene_of(session, question, measurer));
}

}  // namespace

std::string picture_answer(PageSession& session, const Json& question) {
  const auto name = question.at("view").get<std::string>();
  const int percent = std::clamp(question.value("percent", 100), 50, 400);
  const BrowserTextMeasurer measurer(percent);
  if (name == gui::kPreviewsPanel) return json_of(draw_preview_column(session, question, measurer));
  const auto picture = draw_and_hold(session, question, measurer);
  if (!picture) return json_text(Json{{"error", text("there is no view {}", name)}});
  const bool moves = std::ranges::count(gui::kAnimatedViews, name) > 0 &&
                     take_next(name, *picture, session.stand());
  return json_of(*picture, moves);
}

std::string shared_picture_answer(PageSession& session, const Json& question) {
  const auto run = session.files().share(shared_data_of(question));
  if (!run) return json_text(Json{{"error", run.error().detail}});
  Json out = {{"notice", run->has_pseudonyms() ? course::kPseudonymNotice : ""},
              {"pseudonyms", run->has_pseudonyms()}};
  if (!run->has_replacements()) return json_text(out);
  PageSession copy;
  copy.files().open_shared(*run);
  while (copy.scenario_panels().has_work()) copy.scenario_panels().advance();
  const BrowserTextMeasurer measurer(std::clamp(question.value("percent", 100), 50, 400));
  const auto name = question.at("view").get<std::string>();
  const auto picture = draw_view(copy, name, scene_of(copy, question, measurer));
  if (!picture) return json_text(Json{{"error", text("the view {} cannot be saved", name)}});
  out["picture"] = parse_json(json_of(*picture));
  return json_text(out);
}

std::string moment_answer(const Json& question) {
  const auto view = question.value("view", shown().latest);
  const auto found = shown().by_name.find(view);
  const Shown none;
  const Shown& last = found == shown().by_name.end() ? none : found->second;
  Picture frame = question.value("rings", false)
                      ? scene::ringed(last.before, last.now)
                      : scene::between(last.before, last.now, question.value("share", 1.0));
  if (!question.value("items", true)) frame.items.clear();
  return json_of(frame);
}

Json views_json() {
  Json out = Json::array();
  const auto add = [&](const char* name, const char* title, bool of_one, bool of_source) {
    out.push_back({{"name", name},
                   {"title", title},
                   {"help", scene::part_description(name)},
                   {"of_one", of_one},
                   {"of_source", of_source}});
  };
  for (const scene::PictureRow& row : scene::picture_rows()) {
    add(row.name, row.title, row.of_one, false);
  }
  for (const scene::SourcePanelRow& row : scene::kSourcePanels) {
    add(row.name, row.title, false, true);
  }
  return out;
}

}  // namespace orrery::browser
