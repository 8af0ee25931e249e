#include "gui/browser/core/scenario_json.h"

#include <array>

#include "base/json.h"
#include "gui/session/scenario_panels.h"

namespace orrery::browser {
namespace {

// An action may change the run, so the page asks for the stand afterwards.
Json scenario_action(PageSession& session, const Json& question) {
  gui::ScenarioPanels& panels = session.scenario_panels();
  const auto action = question.at("action").get<std::string>();
  if (action == "advance") panels.advance();
  if (action == "escape") panels.escape();
  if (action == "redo" && panels.is_offered()) session.stepper().redo();
  panels.apply(action);
  Json out = scenario_json(session);
  if (action == gui::kCopyScenarioAction) out["script"] = panels.script();
  return out;
}

Json line_commands(PageSession& /*session*/, const Json& /*question*/) {
  Json rows = Json::array();
  for (const gui::LineCommand& one : gui::kLineCommands) {
    rows.push_back({{"label", one.label},
                    {"key", one.key},
                    {"action", one.action},
                    {"opens_field", one.opens_field}});
  }
  return {{"rows", rows}};
}

constexpr std::array kScenarioFacts{FactRow{"scenario_action", scenario_action},
                                    FactRow{"line_commands", line_commands}};

}  // namespace

std::span<const FactRow> scenario_facts() {
  return kScenarioFacts;
}

Json scenario_json(const PageSession& session) {
  const gui::ScenarioPanels& panels = session.scenario_panels();
  return {{"offered", panels.is_offered() && session.world().config().program.empty()},
          {"open", panels.shows_lines()},
          {"working", panels.has_work()},
          {"has_form", panels.line_in_form() != 0},
          {"hint", panels.prompt_hint()},
          {"featured", panels.shows_map() ? Json::array({gui::kOutcomesPanel}) : Json::array()}};
}

}  // namespace orrery::browser
