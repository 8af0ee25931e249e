// Produces the output of the `show` command.
#pragma once

#include <string>

#include "base/result.h"
#include "script/language/arguments.h"
#include "sim/world.h"

namespace orrery::lang {

struct ShowTarget {
  std::string party;   // empty = the cluster
  std::string aspect;  // "raft", "log", "wal", "watch", ...; empty = a summary
};

// From the command's arguments. One word alone is a party when it looks like one: "show n2", "show raft".
ShowTarget what_to_show(const Arguments& arguments);

// Errors: WrongUse, when there is no such member, client or aspect. requires: not the cluster's `violations`, which are
// a timeline's
Result<std::string> shown(const sim::World& world, const ShowTarget& wanted);

}  // namespace orrery::lang
