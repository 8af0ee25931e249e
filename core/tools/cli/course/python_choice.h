// Chooses the Python in which `orrery` runs the class server's programs.
#pragma once

#include <string>

namespace orrery::cli {

// The first of ORRERY_PYTHON, those that labs/start has set up, and the system's that has this module. If none has it,
// the first of them, so that the program can say what is missing. Empty if there is no Python.
std::string python_with(const std::string& module);

}  // namespace orrery::cli
