// Puts what the replays have shown into an answer. A violation gets a chain from its triggers to the harm, and any
// other outcome the facts of fact_choice.h.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "replay/client_difference.h"
#include "replay/trigger_search.h"
#include "why/answer.h"
#include "why/fault_comparison.h"
#include "why/flaw_search.h"

namespace orrery::explain {

struct CauseFindings {
  std::optional<FaultyExecution> faulty = {};
  std::string with_fix = {};  // what happens then, as a clause
  // The violation that was asked about and, if the damage spread, the last one before the harm.
  std::vector<FoundViolation> violations = {};
  std::optional<FoundViolation> first_violation = {};  // if it came before the damage
  std::vector<FoundViolation> other_violations = {};   // later ones that the fix does not prevent
  std::optional<WhyLink> effect = {};  // where the damage first shows in what its member does
  std::optional<ClientDifference> harm = {};
  std::size_t harm_step = 0;
  TriggerFindings faults = {};
  TriggerFindings commands = {};
  FaultComparison comparison = {};  // `faults` has the same, for the links
};

// One offer for each fault that has one of these steps. If the last is a crash, only that is offered.
std::vector<WhatIfOffer> what_if_offers(const sim::Timeline& timeline,
                                        const std::vector<std::size_t>& steps);

// The answer before any replay.
WhyAnswer untested_chain(sim::Timeline& timeline, WhyQuestion question);
// `answer` is the untested one. A question about a violation becomes one about its harm, if a client saw any.
WhyAnswer tested_chain(sim::Timeline& timeline, WhyAnswer answer, const CauseFindings& findings);

std::string violation_question(const Violation& what);
WhyLink violation_link(sim::Timeline& timeline, const FoundViolation& violation);

}  // namespace orrery::explain
