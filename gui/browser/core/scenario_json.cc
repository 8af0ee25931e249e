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
  panels.apply(action);
  Json out = scenario_json(session);
  if (action == gui::kCopyScenarioAction) out["script"] = panels.script();
  return out;
}

constexpr std::array kScenarioFacts{FactRow{"scenario_action", scenario_action}};

}  // namespace

std::span<const FactRow> scenario_facts() {
  return kScenarioFacts;
}

Json scenario_json(const PageSession& session) {
  const gui::ScenarioPanels& panels = session.scenario_panels();
  return {{"offered", panels.is_offered() && session.world().config().program.empty()},
          {"open", panels.shows_lines()},
          {"working", panels.has_work()},
          {"featured", panels.shows_map() ? Json::array({gui::kOutcomesPanel}) : Json::array()}};
}

}  // namespace orrery::browser
