// Proposes simpler forms of a scenario's lines and cluster, and measures how hard a scenario is to read.
#pragma once

#include <cstdint>
#include <vector>

#include "search/fuzz/scenario.h"

namespace orrery::fuzz {

// Returns simpler variants of the line, the simplest first.
std::vector<ScenarioLine> simpler_lines(const ScenarioLine& line);
// Single lines that may replace these two.
std::vector<ScenarioLine> merged_lines(const ScenarioLine& first, const ScenarioLine& second);
std::vector<sim::WorldConfig> simpler_configs(const sim::WorldConfig& config);

// Scores a scenario, mainly by its number of lines. Lower is simpler. requires: the lines have been played
std::uint64_t reading_cost(const FuzzScenario& scenario);

}  // namespace orrery::fuzz
