// Chooses the facts of an answer. A slice has found them, and the replays say which faults and commands stay.
#pragma once

#include <vector>

#include "why/answer.h"
#include "why/cause_findings.h"

namespace orrery::explain {

// Fills the answer's links with the weightiest of the facts, and its details with the others. The last of `facts` is
// the outcome.
void choose_facts(sim::Timeline& timeline, WhyAnswer& answer, std::vector<WhyLink> facts,
                  const CauseFindings& findings);

}  // namespace orrery::explain
