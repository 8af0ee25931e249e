// Finds the real interpreter behind a version manager's shim, such as pyenv's `python3` script. A shim starts other
// programs, which the sandbox forbids, so the sandbox must run the real interpreter directly.
#pragma once

#include <string>

namespace orrery::platform {

// Returns the first executable of this name in PATH, or the command itself if it has a slash or there is none.
std::string in_path(const std::string& word);

// Returns the executable that a shell would ultimately run for this command, or the command itself if there is none.
// It asks the shim, which is started in `directory` and obeys the version files there, so that directory must not be a
// submission. Only a shim in one of PATH's absolute directories is started, and it can write no file of the user.
std::string behind_shim(const std::string& word, const std::string& directory = ".");

}  // namespace orrery::platform
