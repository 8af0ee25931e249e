// What no run may come to, whatever it was made of: a member that has ended itself, a cluster that nobody leads.
//   used by: console (the term `violations`)    uses: sim
//   ideas:   the hunter finds both as they happen. Here they are looked at in one moment: whether a cluster will find a
//            leader shows by letting a copy of the world go on.
//   claims:  NobodyPanics, Progress
#pragma once

#include "base/violation.h"
#include "sim/world.h"

namespace orrery::checks {

// Who learnt that the others removed it is left out.
Violations panic_violations(const sim::World& world);

// Nobody leads, nothing stands in the way, and nobody will in twenty election timeouts.
Violations progress_violations(const sim::World& world);

}  // namespace orrery::checks
