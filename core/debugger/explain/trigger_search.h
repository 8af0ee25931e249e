// Finds the faults or commands that an outcome needs.
//
// Leaving out one fault also shifts the timing of everything after it, which alone often makes a rare outcome
// disappear. So the search first leaves out as many as it can at once while the outcome stays (delta debugging), and
// what remains is a cause. Each fault is then left out of the whole run by itself: only that can clear it, and it shows
// whether other faults can take its place.
//   from: Zeller, Hildebrandt: Simplifying and Isolating Failure-Inducing Input
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "explain/intervention.h"
#include "explain/trials.h"

namespace orrery::explain {

struct TestedTrigger {
  Intervention what = {};
  std::string test = {};  // "Without the crash of n1, the event arrives."
};

struct TriggerFindings {
  std::vector<TestedTrigger> triggers = {};
  std::vector<Intervention> non_causes = {};
  std::vector<Intervention> untested = {};
  std::vector<std::string> notes = {};
};

// `suspects` are steps that the mechanics lead to; they are tried first. The findings count only if no trial is
// pending afterwards.
TriggerFindings search_triggers(Trials& trials, const std::vector<Intervention>& candidates,
                                const std::vector<std::size_t>& suspects);

// Leaves out each candidate by itself. This suits commands, without which most outcomes are the same only because
// nothing is left to go wrong.
TriggerFindings test_each(Trials& trials, const std::vector<Intervention>& candidates);

}  // namespace orrery::explain
