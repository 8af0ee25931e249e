// Lets Why? and What if? play a scenario again without the lines of some faults.
#pragma once

#include <memory>

#include "explain/scenario_replays.h"
#include "script/scenario/scenario.h"

namespace orrery::scenario {

// The replays work on a copy of the current branch and its lines. Returns null if the run cannot be played again from
// its lines, or if the callback cancels reading them. The pointer is never compared.
std::shared_ptr<explain::ScenarioReplays> replays_of(EditableScenario& scenario,
                                                     const script::Interpreter& run,
                                                     const ProgressCallback& progress = {});

}  // namespace orrery::scenario
