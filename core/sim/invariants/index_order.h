// Checks the ordering of the indexes that record a member's progress in its Raft log, in memory and in its backend
// file.
#pragma once

#include "base/violation.h"
#include "sim/world.h"

namespace orrery::invariants {

// Checks the invariant OrderOfProgress on every running member.
Violations order_violations(const sim::World& world);

}  // namespace orrery::invariants
