// Puts the three parts of an answer together: the result, the facts that led to it, and the verdicts of the replays.
//   in: answer_parts.cc, answer_notes.cc
#pragma once

#include <vector>

#include "why/answer.h"
#include "why/cause_findings.h"

namespace orrery::explain {

// The answer before any replay.
WhyAnswer answer_without_tests(sim::Timeline& timeline, WhyQuestion question);
// A question about a violation becomes one about its harm, if a client saw any.
void add_findings(sim::Timeline& timeline, WhyAnswer& answer, const CauseFindings& findings);
// Its part for the faults and commands that made no difference, and for the run's other violations.
void add_notes(WhyAnswer& answer, const CauseFindings& findings);

// One offer for each fault among the facts. If the last fact is a crash, only that is offered.
std::vector<WhatIfOffer> what_if_offers(const sim::Timeline& timeline,
                                        const std::vector<WhyLink>& facts);

}  // namespace orrery::explain
