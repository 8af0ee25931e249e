// Repeats the end of a run in which the fuzzer found no progress, against an edited program. Such a run ends with a
// long time without faults and, if there is a leader, a write that probes it (program_progress.h).
#pragma once

#include <cstddef>

#include "base/result.h"
#include "script/runs/schedule_follower.h"
#include "sim/timeline.h"

namespace orrery::script {

// The position after which the current branch only follows the default schedule, apart from the probing write.
std::size_t recovery_start(const sim::Timeline& recorded);

// Gives the cluster of `edited` as much time as the recorded one had, and probes whichever member leads it now. If it
// makes no progress either, that is recorded as the failure of `edited`.
// requires: both cursors are at their tips, and `follower` performs on `edited`
Result<void> check_recovery(const sim::Timeline& recorded, sim::Timeline& edited,
                            ScheduleFollower& follower);

}  // namespace orrery::script
