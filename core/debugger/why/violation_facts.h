// The subject of a question about a violation. Its facts lead from the faulty line to the first result that a client
// would not have got with the fix, which only the replays can find.
#pragma once

#include <cstddef>
#include <string>

#include "why/answer.h"
#include "why/cause_findings.h"

namespace orrery::explain {

// With the facts that led to the violation's step.
WhyQuestion violation_subject(sim::Timeline& timeline, const FoundViolation& violation);

// The step of CauseFindings::effect_step. It looks no further than `end`.
std::size_t first_lasting_difference(sim::Timeline& timeline, const WhyLink& faulty,
                                     const Counterfactual& with_fix, std::size_t end);

// The opening and the facts once the replays are done. choose_facts() adds the tested faults, commands and line.
UntestedAnswer facts_of_violation(sim::Timeline& timeline, const WhyQuestion& question,
                                  const CauseFindings& findings);
// Makes the question one about the harm, or about the last violation on the way there.
void ask_about_harm(WhyAnswer& answer, const CauseFindings& findings);

// "n1 hit etcd bug #19179", and what that bug does in general.
std::string flaw_clause(const FaultyExecution& faulty, const CauseFindings& findings);

}  // namespace orrery::explain
