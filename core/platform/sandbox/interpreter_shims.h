// Finds the real interpreter behind a version manager's shim, such as pyenv's `python3` script. A shim starts other
// programs, which the sandbox forbids, so the sandbox must run the real interpreter directly.
#pragma once

#include <string>

namespace orrery::platform {

// The file of the program that a shell would start for this word in the end; the word itself where there is none.
std::string behind_shim(const std::string& word);

}  // namespace orrery::platform
