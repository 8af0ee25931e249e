// Simplifies a failing run by replaying its operations on the default schedule with different delays between them.
// Most bugs depend on the operations and not on message reordering, so retiming tries new delays and ever fewer
// operations while the same invariant is still violated. It cannot reproduce a bug that depends on one exact moment.
#pragma once

#include <cstdint>

#include "base/progress_callback.h"
#include "tools/fuzz/shrink.h"

namespace orrery::fuzz {

// Returns the scenario unchanged if it cannot be retimed within the budget.
FuzzScenario retold(const FuzzScenario& story, std::uint64_t budget,
                    const ProgressCallback& progress_callback);

}  // namespace orrery::fuzz
