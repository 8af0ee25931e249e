// Converts a world's initial configuration to and from the "set NAME VALUE" lines at the top of a saved run.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "script/runs/saved_run.h"
#include "sim/world.h"

namespace orrery::script {

std::vector<Setting> settings_of(const sim::WorldConfig& config);

// The source of a student's function, as "set function PATH BASE64" has it.
struct FunctionSource {
  std::string path;
  std::string text;
};
// Nothing if the run has no such line, or a malformed one.
std::optional<FunctionSource> function_source_in(const SavedRun& run);

// Errors: Syntax; Unsupported, if the run has a student's function and the caller has not built it.
Result<sim::WorldConfig> config_of(std::string_view file, const SavedRun& run,
                                   const sim::SharedFunction& function = {});

}  // namespace orrery::script
