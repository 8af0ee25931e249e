// Extracts the history of external clients from a recorded run, for the linearizability checker. The run is replayed,
// because responses are not recorded, and connections keep their names (such as c101). Serializable reads and reads
// of old revisions are left out, since they guarantee no order. An unanswered operation, or a deletion by lease
// expiry, may take effect at any later time or never.
#pragma once

#include "base/progress_callback.h"
#include "sim/linearizability/history.h"
#include "sim/timeline.h"

namespace orrery::linearizability {

History history_of(const sim::Timeline& timeline, const ProgressCallback& progress_callback = {});

}  // namespace orrery::linearizability
