// Gives a fact of Why? its evidence: the members and items that its operands name, and the member that shows them.
#pragma once

#include "narration/evidence.h"
#include "sim/timeline.h"
#include "why/answer.h"

namespace orrery::explain {

// Where the cursor goes to show the fact. A wait that counts entries or disks has those numbers only at its end.
std::size_t position_showing(const WhyLink& link);
// requires: `link` is one of the answer's, and the answer is about the timeline's branch
narration::Evidence evidence_of_fact(sim::Timeline timeline, const WhyAnswer& answer,
                                     const WhyLink& link);

}  // namespace orrery::explain
