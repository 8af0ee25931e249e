// Finds the clients' commands that an outcome needs. fault_comparison.h does that for faults.
//
// Leaving out one command also shifts the revisions of all later ones, which alone often makes a violation disappear.
// So the search first leaves out as many as it can at once while the outcome stays (delta debugging), and what remains
// is a cause.
//   from: Zeller, Hildebrandt: Simplifying and Isolating Failure-Inducing Input
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "replay/intervention.h"
#include "replay/trials.h"

namespace orrery::explain {

struct TestedTrigger {
  Intervention what = {};
  std::string test = {};  // "Without the crash of n1, the event arrives."
};

struct TriggerFindings {
  std::vector<TestedTrigger> triggers = {};
  std::vector<Intervention> non_causes = {};
  std::vector<Intervention> untested = {};
};

// `suspects` are steps that the mechanics lead to; they are tried first. The findings count only if no trial is
// pending afterwards.
TriggerFindings search_triggers(Trials& trials, const std::vector<Intervention>& candidates,
                                const std::vector<std::size_t>& suspects);

// Leaves out each candidate by itself, and lists only the triggers.
TriggerFindings test_each(Trials& trials, const std::vector<Intervention>& candidates);

}  // namespace orrery::explain
