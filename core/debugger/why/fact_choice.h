// Chooses the facts of an answer about a thing. The slice has found them, and the replays say which faults stay.
#pragma once

#include "why/answer_chain.h"

namespace orrery::explain {

class ScenarioReplays;

// Fills the answer's links with the weightiest facts of its question, and its details with the others.
void choose_facts(sim::Timeline& timeline, WhyAnswer& answer, const CauseFindings& findings);
// Completes the identity of each fact. `scenario` may be null.
void identify_facts(WhyAnswer& answer, const ScenarioReplays* scenario);

}  // namespace orrery::explain
