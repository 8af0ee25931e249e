// CauseFindings has what the replays of a WhyJob have shown.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "replay/client_difference.h"
#include "replay/trigger_search.h"
#include "why/fault_comparison.h"
#include "why/flaw_search.h"

namespace orrery::explain {

struct CauseFindings {
  std::optional<FaultyExecution> faulty = {};
  std::string with_fix = {};  // what happens then, as a clause
  // The violation that was asked about and, if the damage spread, the last one before the harm.
  std::vector<FoundViolation> violations = {};
  std::vector<FoundViolation> on_the_way = {};         // of other invariants, between those two
  std::optional<FoundViolation> first_violation = {};  // if it came before the damage
  std::vector<FoundViolation> other_violations = {};   // later ones that the fix does not prevent
  // The first step in which the damaged member refuses or loses something that it does not with the fix, or 0.
  std::size_t effect_step = 0;
  std::optional<ClientDifference> harm = {};
  std::size_t harm_step = 0;
  TriggerFindings faults = {};
  TriggerFindings commands = {};
  FaultComparison comparison = {};  // `faults` has the same, for the links

  bool has_client_noticed() const { return harm && harm->client != 0; }
  bool ends_in_panic() const {
    return !violations.empty() && violations.back().what.invariant == kPanicInvariant;
  }
};

}  // namespace orrery::explain
