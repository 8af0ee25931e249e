// Finds the functions that exist only to reproduce a bug, so that a bug's listing can show what their names hide.
#pragma once

#include <string_view>
#include <vector>

#include "debugger/source/source_file.h"

namespace orrery::debugger {

// Those that this code of `from` calls: the functions named `bug_...`, and any other in server/simulator/bugs.cc.
std::vector<SourcePlace> bug_helpers_in(std::string_view code, const SourceFile& from);

}  // namespace orrery::debugger
