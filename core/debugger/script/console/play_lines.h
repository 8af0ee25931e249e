// Plays script lines that a program supplies, as a test does through the public library or `orrery serve --control`.
// Only the interpreter runs them, and it can reach nothing outside the simulator, so the lines have none of the
// capabilities of session/capabilities.h.
#pragma once

#include <string_view>

#include "script/console/interpreter.h"
#include "script/console/syntax/script.h"

namespace orrery::script {

// Errors: Syntax, with `name` in the place of a file name.
Result<Script> parse_lines(std::string_view name, std::string_view lines);

// Stops at the first error. A command that needs a file or a user is an error. So is a request that fails, unless an
// `expect` follows it or its block has expected output, because a test would otherwise overlook the failure.
Outcome play_lines(Interpreter& on, const Script& script);
// For a caller that wants only the run. Stops at the first command that fails, and ignores all output.
Result<void> play_commands(Interpreter& on, const Script& script);

}  // namespace orrery::script
