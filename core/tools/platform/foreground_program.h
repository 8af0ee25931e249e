// Runs a tool of the user's, such as a debugger, without a sandbox or limits, and waits for it to end.
#pragma once

#include <string>
#include <vector>

#include "base/result.h"

namespace orrery::platform {

// Returns the exit status, or 128 plus the signal. argv[0] is looked up in PATH. While a program has the terminal,
// Ctrl+C is left to it. With an `output_file`, it has no input and prints to that file instead.
// Errors: there is no such program.
Result<int> run_in_foreground(const std::vector<std::string>& argv, const std::string& output_file);

}  // namespace orrery::platform
