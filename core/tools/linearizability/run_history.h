// RunHistory: what programs outside have asked a cluster for and were told, taken from its recorded run.
//   used by: cli (check-history), tests    uses: history.h, sim
//   ideas:   the run is performed anew, as answers are no part of its record. A connection has the name that it has in
//            the run: c101. Only what an answer promises counts: a read of one member alone, or of an old revision,
//            promises no order. What had no answer, or ends with a lease, may take effect at any later time or never.
#pragma once

#include "base/progress_callback.h"
#include "sim/timeline.h"
#include "tools/linearizability/history.h"

namespace orrery::checks {

History history_of(const sim::Timeline& timeline, const ProgressCallback& progress_callback = {});

}  // namespace orrery::checks
