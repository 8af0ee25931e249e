// Lets Why? and What if? play a scenario again with some of its lines edited.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <string>

#include "script/scenario/scenario.h"

namespace orrery::explain {
class ScenarioReplays;
}  // namespace orrery::explain

namespace orrery::scenario {

// How a front end words the row of a `when` that struck at this position. It is only passed as a parameter.
using RowWords = std::function<std::string(const UserLine& line, std::size_t at)>;

// The replays work on a copy of the current branch and its lines. Returns null if the run cannot be played again from
// its lines, or if the callback cancels reading them. The pointer is never compared.
std::shared_ptr<explain::ScenarioReplays> replays_of(EditableScenario& scenario,
                                                     const script::Interpreter& run,
                                                     const ProgressCallback& progress = {},
                                                     const RowWords& words = {});

// If the run's current branch is the last replay, as after `without`, gives it the lines of that replay.
// requires: replays_of() has made them
void keep_replayed_lines(const explain::ScenarioReplays& replays, EditableScenario& scenario,
                         script::Interpreter& run);

}  // namespace orrery::scenario
