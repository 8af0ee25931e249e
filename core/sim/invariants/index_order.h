// Checks the ordering of the indexes that record a member's progress in its Raft log, in memory and in its backend
// file.
#pragma once

#include "base/violation.h"
#include "sim/world.h"

namespace orrery::invariants {

// OrderOfProgress, of every member that is up.
Violations order_violations(const sim::World& world);

}  // namespace orrery::invariants
