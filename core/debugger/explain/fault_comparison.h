// Finds the faults that a result or another outcome needs, by leaving out each one in turn and comparing the two runs.
//
// Two faults can each be enough for a result, so that neither seems to matter. The run is therefore also replayed
// without all that seem not to.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "explain/answer.h"
#include "explain/trigger_search.h"

namespace orrery::explain {

struct ComparedFault {
  Intervention what = {};
  FaultRole role = FaultRole::Untested;
  OutcomeCheck without = {};  // this fault alone
};

struct FaultComparison {
  std::vector<ComparedFault> faults = {};
  std::optional<OutcomeCheck> without_all = {};  // set if there are several faults
  OutcomeCheck without_substitutes = {};
  OutcomeCheck control = {};

  std::vector<ComparedFault> with_role(FaultRole role) const;
  // The faults that are needed, or else those that can stand in for each other.
  std::vector<ComparedFault> causes() const;
};

// The findings count only if no trial is pending afterwards.
FaultComparison compare_faults(Trials& trials, const std::vector<Intervention>& faults);
RunChange change_without(const std::vector<ComparedFault>& faults);

// One sentence with what the replays showed about the causes. requires: there are some
std::string verdict_on_causes(const FaultComparison& comparison);
// What that sentence leaves out, in further sentences.
std::vector<std::string> further_verdicts(const FaultComparison& comparison);
// The faults that made no difference to a result, as a sentence. Empty if there are none.
std::string verdict_on_others(const FaultComparison& comparison);
// The same findings, for the links of an answer.
TriggerFindings as_triggers(const FaultComparison& comparison);

}  // namespace orrery::explain
