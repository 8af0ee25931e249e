// RunSettings: how a world begins, as the lines "set NAME VALUE" at the head of a saved run, and back.
//   used by: runs/run_file.h, cli, gui    uses: saved_run.h, sim
#pragma once

#include <string_view>
#include <vector>

#include "base/result.h"
#include "script/console/runs/saved_run.h"
#include "sim/world.h"

namespace orrery::lang {

std::vector<Setting> settings_of(const sim::WorldConfig& config);
// Errors: Syntax.
Result<sim::WorldConfig> config_of(std::string_view file, const SavedRun& run);

}  // namespace orrery::lang
