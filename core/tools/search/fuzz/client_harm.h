// Continues a shrunk script until a client sees the harm. An invariant is often violated long before that, and
// `orrery confirm` can check on real etcd only what a client sees.
//
// A few short endings are tried, such as a restart or a new watch. The harm is a panic, two members that answer
// differently, or an answer that differs from that of the same script without the bugs.
#pragma once

#include <string>

#include "search/fuzz/scenario.h"

namespace orrery::fuzz {

// `commands` are the script's lines after `cluster`. Returns the lines to append, of which the last is an `expect`, or
// an empty string if no ending shows any harm.
std::string client_harm_lines(const FuzzFind& find, const std::string& commands);

}  // namespace orrery::fuzz
