// Completes the identities of an answer's facts. That takes a walk through their lines, so an answer gets them only
// when it is written out.
#pragma once

#include "sim/timeline.h"
#include "why/answer.h"

namespace orrery::explain {

class ScenarioReplays;

// A fact's occurrence is that of its step's main fact among those with the same kind and subject during the line, so
// it does not depend on which other facts the answer lists. Without a scenario, which may be null, the run is one line.
void identify_facts(sim::Timeline timeline, const ScenarioReplays* scenario, WhyAnswer& answer);

}  // namespace orrery::explain
