// Finds the real interpreter behind a version manager's shim, such as pyenv's `python3` script. A shim starts other
// programs, which the sandbox forbids, so the sandbox must run the real interpreter directly.
#pragma once

#include <string>

namespace orrery::platform {

// Returns the executable that a shell would ultimately run for this command, or the command itself if there is none.
std::string behind_shim(const std::string& word);

}  // namespace orrery::platform
