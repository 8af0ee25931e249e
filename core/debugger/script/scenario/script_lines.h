// Reads the lines of a scenario from a script, and spells a line that fails so that `play` gets past it:
//
//   # fails: until n1.rev == 9 within 1s  # why: ...
//   run 1s  # in its place
//
// To `play` that is a comment and a wait. Opening the script turns the two into the original line again.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "script/console/syntax/script.h"
#include "script/scenario/line.h"

namespace orrery::scenario {

// The comments right above a command of the block. The index after the last command gives those at the block's end.
std::vector<std::string> comments_above(const script::ScriptBlock& block, std::size_t index);
// A command of the block in its author's spelling.
std::string as_written(const script::ScriptBlock& block, std::size_t index);
// Errors: it has a command that a scenario cannot hold, such as `say`, `jump`, `load` or a second `cluster`.
Result<UserLines> lines_of_script(const script::Script& script);

// `stand_ins` are lines that take the same steps without failing.
UserLines spelled_as_failing(const UserLine& line, UserLines stand_ins);
bool is_stand_in(const UserLine& line);
// Nothing if the script has no line in that spelling.
std::optional<script::Script> with_failing_lines(const script::Script& script);

}  // namespace orrery::scenario
