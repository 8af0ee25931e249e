// Finds the faults that a result or another outcome needs, by leaving them out and comparing the two runs. A few faults
// are left out one by one. Of many, whole groups are, and only a group that makes a difference is split.
//
// Two faults can each be enough for a result, so that neither seems to matter. The run is therefore also replayed
// without all that seem not to. That includes the idle lines, such as a second `crash n1`, which changed nothing in
// the run but take the place of a fault that is left out.
//   in: fault_comparison.cc, fault_verdicts.cc
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "replay/trigger_search.h"
#include "why/answer.h"

namespace orrery::explain {

struct ComparedFault {
  Intervention what = {};
  FaultRole role = FaultRole::Untested;
  OutcomeCheck without = {};  // this fault alone, or its group
  bool is_of_group = false;
  // Without it the outcome is gone. Without any other needed fault, it is only another one, earlier, later or worse.
  bool is_decisive = false;
  Nanos period = {};                          // for which its line injects it; 0 = no limit
  std::optional<std::size_t> idle_line = {};  // an index; `what` then has no steps
};

using ComparedFaults = std::vector<ComparedFault>;

struct FaultComparison {
  ComparedFaults faults = {};
  ComparedFaults stand_ins = {};                 // the idle lines that are substitutes
  std::optional<OutcomeCheck> without_all = {};  // set if there are several faults or idle lines
  OutcomeCheck without_substitutes = {};
  OutcomeCheck control = {};

  ComparedFaults with_role(FaultRole role) const;
  // The faults with that role, and the stand-ins.
  ComparedFaults substitutes() const;
  // The faults that are needed, with the decisive ones last, or else those that can stand in for each other.
  ComparedFaults causes() const;
  bool has_groups() const;
};

// `faults` are those up to the position `end`, and `scenario` may be null. The findings count only if no trial is
// pending afterwards.
FaultComparison compare_faults(Trials& trials, const std::vector<Intervention>& faults,
                               const ScenarioReplays* scenario, std::size_t end);
RunChange change_without(const ComparedFaults& faults);
// The same findings, for the links of an answer.
TriggerFindings as_triggers(const FaultComparison& comparison);

// -- fault_verdicts.cc

// "`crash n1`, `crash n2` or `crash n3`"
std::string fault_list(const ComparedFaults& some, std::string_view conjunction);
// "Without `crash n1`, the put succeeds."
std::string test_of(const ComparedFault& one);
// What the replays showed about the causes, in a sentence or two. requires: there are some
std::string verdict_on_causes(const FaultComparison& comparison);
// requires: there are some
std::string verdict_on_substitutes(const FaultComparison& comparison);
// What verdict_on_causes() leaves out, in further sentences.
std::vector<std::string> further_verdicts(const FaultComparison& comparison);
// The faults that made no difference to a result, as a sentence. Empty if there are none.
std::string verdict_on_others(const FaultComparison& comparison);

}  // namespace orrery::explain
