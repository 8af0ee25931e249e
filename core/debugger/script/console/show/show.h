// Produces the output of the `show` command.
#pragma once

#include <string>

#include "base/result.h"
#include "script/language/arguments.h"
#include "sim/world.h"

namespace orrery::script {

struct ShowTarget {
  std::string party;   // empty = the cluster
  std::string aspect;  // "raft", "log", "wal", "watch", ...; empty = a summary
};

// Parses the arguments. A single word is a member or client if it looks like one ("show n2"), else an aspect.
ShowTarget what_to_show(const Arguments& arguments);

// Errors: NotFound or InvalidArgument, for an unknown member, client or aspect.
// requires: the aspect is not `violations`, which needs a timeline
Result<std::string> shown(const sim::World& world, const ShowTarget& target);

}  // namespace orrery::script
