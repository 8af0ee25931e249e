// Finds the roles that the members had during the facts of an answer, for the lanes of its picture.
#pragma once

#include <vector>

#include "sim/timeline.h"
#include "why/answer.h"

namespace orrery::explain {

// Each member's role before the first fact, and then its changes. A role that came and went between two facts is
// left out. requires: the facts are of the timeline's branch
std::vector<MemberRole> roles_around(const sim::Timeline& timeline,
                                     const std::vector<WhyLink>& facts);

}  // namespace orrery::explain
