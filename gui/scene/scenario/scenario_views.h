// Draws the Scenario panel and the map of "What could go wrong?".
//   in: scenario_view.cc, outcomes_view.cc
#pragma once

#include "gui/scene/base/scene.h"
#include "gui/scene/scenario/scenario_model.h"

namespace orrery::scene {

Picture draw_scenario(const ScenarioModel& model, const Scene& scene);
Picture draw_outcomes(const OutcomesModel& model, const Scene& scene);

}  // namespace orrery::scene
