// Branches: what two branches of a timeline have in common, and which line a step belongs to.
//   used by: whoever remembers something by position: violation_log.h, branch_summary.h, gui's step_index.h    uses: timeline.h
#pragma once

#include <cstddef>

#include "sim/timeline.h"

namespace orrery::sim {

// The last position that both share.
std::size_t common_past(const Timeline& timeline, BranchNo a, BranchNo b);

// Is the step that led to this position of the current branch the first of what somebody's line became?
// requires: 1 <= position <= length
bool begins_line(const Timeline& timeline, std::size_t position);

}  // namespace orrery::sim
