// Compares a command's output with a script's expected block, allowing prose to be worded differently.
//
// Narration, explanations and help change between releases, and so do step numbers and times (step_and_time_layouts.h).
// A user's script should not fail for that. All other data must match exactly. To keep prose from standing in for data
// that is missing, a piece of prose matches only expected lines of its own shape (Piece::Wording).
#pragma once

#include <string_view>
#include <vector>

#include "script/console/command_outcome.h"
#include "script/console/syntax/script.h"

namespace orrery::script {

// Returns an Expectation error that names the first line of data that differs.
Result<void> compare_except_prose(std::string_view file, const ScriptBlock& block,
                                  const std::vector<Piece>& pieces);

}  // namespace orrery::script
