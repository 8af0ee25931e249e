// Shims: pyenv and its like put a script in the place of `python3` that looks for the right one, and starts programs to
// do so. Behind walls it can't: whoever builds them starts the right one at once.
//   used by: programs    uses: sandbox.h
#pragma once

#include <string>

namespace orrery::platform {

// The file of the program that a shell would start for this word in the end; the word itself where there is none.
std::string behind_shim(const std::string& word);

}  // namespace orrery::platform
