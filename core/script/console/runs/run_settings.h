// Converts a world's initial configuration to and from the "set NAME VALUE" lines at the top of a saved run.
#pragma once

#include <string_view>
#include <vector>

#include "base/result.h"
#include "script/console/runs/saved_run.h"
#include "sim/world.h"

namespace orrery::script {

std::vector<Setting> settings_of(const sim::WorldConfig& config);
// Errors: Syntax.
Result<sim::WorldConfig> config_of(std::string_view file, const SavedRun& run);

}  // namespace orrery::script
