// Writes a change of a run as an edit of its scenario's lines.
#pragma once

#include <cstddef>
#include <optional>

#include "replay/changed_replay.h"
#include "replay/scenario_replays.h"

namespace orrery::explain {

// The index of the line that took this step. requires: the run has that step
std::size_t line_at(const ScenarioReplays& scenario, std::size_t step);
// The last of the lines that end where this one does. A `settle` that had nothing to wait for may have in a replay.
std::size_t last_line_with(const ScenarioReplays& scenario, std::size_t line);

// The edit for a replay up to position `end`. A line that only ends a fault goes with that fault. Returns nothing if no
// edit says the same: for a part of a line, before a step that was picked by hand, or in a run without a scenario.
std::optional<ScenarioEdit> edit_for(const ReplaySource& source, const RunChange& change,
                                     std::size_t end);

}  // namespace orrery::explain
