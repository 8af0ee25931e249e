// Rewrites lines of the user's scenario for Shrink. Only the arguments of a parsed command change, so a key or a value
// that looks like a member or a revision stays as it is.
#pragma once

#include <cstdint>
#include <vector>

#include "script/scenario/line.h"

namespace orrery::fuzz {

// The line in a run that lacks the revisions after `from`, up to `to`.
scenario::UserLine without_revisions(scenario::UserLine line, std::int64_t from, std::int64_t to);
// The lines on a cluster of this size. In a cluster of one, all faults and requests go to that member.
scenario::UserLines with_members(scenario::UserLines lines, std::uint32_t members);
// The line with fewer repetitions or a shorter wait, the smallest first.
std::vector<scenario::UserLine> shorter_forms(const scenario::UserLine& line);

}  // namespace orrery::fuzz
