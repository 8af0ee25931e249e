// An invariant and a fault that waits for a condition belong to the whole run, and lines to a branch.
// After a rewind or a `switch`, these functions make a branch's lines say what is in force on it.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "script/scenario/line.h"

namespace orrery::scenario {

// Returns the `when`, `always` and `forget` lines that are missing, at this position and without IDs. A `when` whose
// fault can no longer fire here moves from `lines` to `later`. requires: the cursor is at the branch's end
UserLines missing_lines(const script::Interpreter& run, std::size_t position, UserLines& lines,
                        std::vector<std::string>& later);
// Adds an aside after the lines that end at its position. Returns false if that is within a line.
bool insert_aside(UserLine aside, UserLines& lines);
UserLine line_stating(const script::WatchedInvariant& invariant, std::size_t position);
// If not, missing_lines() finds nothing to do, wherever the cursor is.
bool has_anything_standing(const script::Interpreter& run, const UserLines& lines);

}  // namespace orrery::scenario
