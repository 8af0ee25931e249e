// Order: how far a member has come with its log, in the log, in memory and in its file.
//   used by: world_checks.cc, the window's lights    uses: sim
#pragma once

#include "base/violation.h"
#include "sim/world.h"

namespace orrery::checks {

// OrderOfProgress, of every member that is up.
Violations order_violations(const sim::World& world);

}  // namespace orrery::checks
