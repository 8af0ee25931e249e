#include "gui/browser/core/queries.h"

#include <algorithm>
#include <array>

#include "base/json.h"
#include "base/text.h"
#include "gui/browser/core/layout_json.h"
#include "gui/browser/core/picture_json.h"
#include "gui/browser/core/views.h"
#include "gui/scene/actions/context_actions.h"
#include "gui/scene/actions/forms.h"
#include "gui/scene/actions/run_until_targets.h"
#include "gui/scene/actions/value_actions.h"
#include "gui/scene/base/animation.h"
#include "gui/scene/queries/inspect.h"
#include "gui/scene/queries/invariant_status.h"
#include "gui/scene/queries/program_lights.h"
#include "gui/scene/queries/search_by_name.h"
#include "gui/scene/views/panel_help.h"
#include "gui/session/explainer.h"
#include "gui/session/scenario_panels.h"
#include "gui/session/suggestions.h"
#include "script/console/syntax/completion.h"

namespace orrery::browser {
namespace {

Json smaller(PageSession& session, const Json&) {
  Json out = Json::array();
  for (const gui::SmallerStep& one : session.narrator().smaller_steps()) {
    out.push_back({{"step", one.position}, {"words", one.description}});
  }
  return {{"smaller", std::move(out)}};
}

// With "values", the debugger's actions on the item's value follow its own. With "questions", those precede them.
Json choices(PageSession& session, const Json& question) {
  const scene::Ref ref = ref_of(question.at("ref"));
  const scene::Choices found = session.choices_for(ref);
  Json rows = Json::array();
  if (question.value("questions", false)) {
    for (const scene::Choice& one : session.explainer().questions_for(ref))
      rows.push_back(choice_json(one));
  }
  for (const scene::Choice& one : scene::menu_rows(found.rows)) {
    rows.push_back(choice_json(one));
  }
  if (question.value("values", false)) {
    for (const scene::Choice& one : scene::value_choices(session.world(), ref))
      rows.push_back(choice_json(one));
  }
  return {{"title", found.title}, {"rows", std::move(rows)}};
}

Json complete(PageSession& session, const Json& question) {
  const auto line = question.at("line").get<std::string>();
  const script::Completion found = script::complete(line, session.names());
  const gui::Suggestions suggested = gui::suggestions_for(line, session.names());
  Json rows = Json::array();
  for (const gui::Suggestion& one : suggested.rows)
    rows.push_back({{"line", one.line}, {"meaning", one.meaning}});
  return {{"begin", found.begin},
          {"words", found.words},
          {"hint", found.hint},
          {"suggestions", rows},
          {"usage", suggested.usage}};
}

Json find(PageSession& session, const Json& question) {
  constexpr std::size_t kMaxMatches = 12;
  Json out = Json::array();
  const auto words = question.at("words").get<std::string>();
  for (const scene::NameMatch& one :
       scene::find_things(session.world(), question.value("member", 1U), words, kMaxMatches)) {
    out.push_back({{"words", one.label}, {"ref", json_of(one.ref)}});
  }
  Json offers = Json::array();
  if (session.scenario_panels().answers(words))
    offers.push_back({{"words", gui::kFindOutcomeLabel}, {"action", gui::kFindOutcomeAction}});
  Json bugs = Json::array();
  Json replays = Json::array();
  for (const scene::BugMatch& one : scene::find_bug_lines(words))
    (one.is_replay ? replays : bugs).push_back({{"words", one.label}, {"bug", one.name}});
  return {{"found", std::move(out)},
          {"bugs", std::move(bugs)},
          {"replays", std::move(replays)},
          {"offers", std::move(offers)}};
}

Json goals(PageSession& session, const Json& question) {
  Json out = Json::array();
  const std::uint32_t member =
      std::clamp(question.value("member", 1U), 1U, std::max(session.world().member_count(), 1U));
  for (const scene::RunUntilTarget& one : scene::goals()) {
    out.push_back({{"words", one.label},
                   {"icon", static_cast<int>(one.icon)},
                   {"command", one.line(session.world(), member)}});
  }
  return {{"goals", std::move(out)}, {"own", scene::kOwnGoal}};
}

Json node_json(const scene::InspectorNode& node) {
  Json inside = Json::array();
  for (const scene::InspectorNode& one : node.children) inside.push_back(node_json(one));
  return {{"name", node.name}, {"value", node.value}, {"inside", std::move(inside)}};
}

// The selected item, field by field.
Json thing(PageSession& session, const Json& question) {
  const scene::Ref ref = ref_of(question.at("ref"));
  constexpr std::size_t kMaxBytes = 4096;
  constexpr std::size_t kALine = 8;
  Json out = node_json(scene::inspect(session.world(), ref));
  const Bytes bytes = scene::bytes_of(session.world(), ref);
  out["bytes"] = scene::hex_dump(BytesView(bytes).substr(0, kMaxBytes), kALine);
  return out;
}

Json invariants(PageSession& session, const Json&) {
  static constexpr std::array kStates{"holds", "broken", "mended", "unknown"};
  Json out = Json::array();
  for (const scene::CheckStatus& one : session.checks()) {
    Json row{{"name", one.name},
             {"meaning", one.meaning},
             {"state", kStates.at(static_cast<std::size_t>(one.state))},
             {"sentence", one.sentence}};
    if (!one.check_command.empty()) row["check"] = one.check_command;
    if (one.since) row["since"] = *one.since;
    if (one.state == scene::CheckStatus::State::Broken && !one.invariant.empty()) {
      row["promise"] = sentence_json(scene::violation_sentence(one, session.world()));
    }
    out.push_back(std::move(row));
  }
  const auto summary = scene::summarize_invariants(session.checks());
  return {{"claims", std::move(out)}, {"summary", summary.text}, {"violated", summary.is_violated}};
}

Json colors(scene::Mode mode) {
  Json out = Json::array();
  for (std::size_t i = 0; i < scene::kColors; ++i) {
    const std::uint32_t colour = scene::colour(static_cast<scene::Color>(i), mode);
    out.push_back(text("#{:06x}{:02x}", colour & 0xffffffU, colour >> 24U));
  }
  return out;
}

// The colors, fonts, icons, views, layouts and the Request menu, which the page asks for once.
Json look(PageSession&, const Json&) {
  Json faces = Json::array();
  for (std::size_t i = 0; i < scene::kFaces; ++i) {
    const scene::Font type = scene::type_of(static_cast<scene::Face>(i));
    faces.push_back({type.pixels, type.weight, type.mono});
  }
  Json speeds = Json::array();
  for (const gui::PlaySpeed& one : gui::kPlaySpeeds) speeds.push_back(one.label);
  Json icons = Json::array();
  for (std::size_t i = 0; i < scene::kIcons; ++i) {
    icons.push_back(scene::outline(static_cast<scene::Icon>(i)));
  }
  Json requests = Json::array();
  for (const scene::RequestMenuEntry& one : scene::request_menu()) {
    requests.push_back({{"form", one.form}, {"label", one.label}});
  }
  Json help = Json::object();
  for (const char* panel : {"breakpoints", "pinned", "next-steps", "server-log", "checks",
                            "inspector", "lab", "why", "scenario", "outcomes", "previews"}) {
    help[panel] = scene::part_description(panel);
  }
  return {{"light", colors(scene::Mode::Light)},
          {"dark", colors(scene::Mode::Dark)},
          {"muted", static_cast<int>(scene::Color::Muted)},
          {"faces", std::move(faces)},
          {"icons", std::move(icons)},
          {"speeds", std::move(speeds)},
          {"normal_speed", gui::kNormalPlaySpeed},
          {"views", views_json()},
          {"layouts", layouts_json()},
          {"previewed", gui::kPreviewedViews},
          {"room_for_four", {gui::kWidthForFourViews, gui::kHeightForFourViews}},
          {"requests", std::move(requests)},
          {"help", std::move(help)},
          {"motion", {scene::kMotionMillis, scene::kRingMillis}},
          {"solid", static_cast<int>(scene::Icon::Play)}};
}

constexpr std::array kFacts{
    FactRow{"choices", choices}, FactRow{"complete", complete}, FactRow{"find", find},
    FactRow{"look", look},       FactRow{"smaller", smaller},   FactRow{"goals", goals},
    FactRow{"thing", thing},     FactRow{"claims", invariants},
};

}  // namespace

Json choice_json(const scene::Choice& one) {
  Json more = Json::array();
  for (const scene::Choice& inner : one.more) more.push_back(choice_json(inner));
  return {{"icon", static_cast<int>(one.icon)},
          {"words", one.label},
          {"then", one.then},
          {"key", one.key},
          {"command", one.command},
          {"draft", one.is_draft},
          {"look", one.look},
          {"more", std::move(more)}};
}

std::span<const FactRow> facts() {
  return kFacts;
}

Json sentence_json(const narration::Sentence& sentence) {
  return {
      {"text", sentence.text}, {"why", sentence.why}, {"tone", static_cast<int>(sentence.tone)}};
}

}  // namespace orrery::browser
