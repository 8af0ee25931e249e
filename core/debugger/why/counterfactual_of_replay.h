// Declares what the job of Why? and What if? share.
//   in: counterfactual.cc, why_job.cc
#pragma once

#include <string_view>

#include "replay/intervention.h"
#include "replay/trials.h"
#include "why/counterfactual.h"

namespace orrery::explain {

TrialGoal goal_of(const WhyQuestion& question);

Counterfactual counterfactual_without(const Intervention& left_out, BranchOfRun run,
                                      std::string_view clause);
// `clause` says what happens with the fix. requires: the replay has kept its actions
Counterfactual counterfactual_of_fix(const RunChange& fix, const ChangedReplay& replay,
                                     std::string_view clause);

}  // namespace orrery::explain
