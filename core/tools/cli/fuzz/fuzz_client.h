// Implements `orrery fuzz --client`, which runs an external program repeatedly, each time with a fault at one of its
// writes, until its history is not linearizable. The first run has no faults and reveals what the program writes.
// Each key and value is then a possible trigger, so a finding is one readable line that does not depend on timing.
#pragma once

#include "cli/fuzz/fuzz.h"

namespace orrery::cli {

// Exit status: 0 if every history is linearizable, 1 if one is not, 2 for wrong usage.
int fuzz_with_client(const FuzzCommand& command);

}  // namespace orrery::cli
