// Narrates worlds that no script can produce: periodic checks and compactions, external clients, a diverged store and a
// full segment.
//   used by: story_test.cc    uses: sim, console (lines to actions)
#pragma once

#include "tests/debugger/narration/retell.h"

namespace orrery::narration::testing {

// Each world begins with position 1. `all`: those too that write 64 MB.
void narrate_special_worlds(const Look& look, bool all);

}  // namespace orrery::narration::testing
