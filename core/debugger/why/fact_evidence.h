// Gives a fact of Why? its evidence: the members and items that its operands name, and the member that shows them.
#pragma once

#include "narration/evidence.h"
#include "sim/timeline.h"
#include "why/answer.h"

namespace orrery::explain {

// requires: `link` is one of the answer's, and the answer is about the timeline's branch
narration::Evidence evidence_of_fact(sim::Timeline timeline, const WhyAnswer& answer,
                                     const WhyLink& link);

}  // namespace orrery::explain
