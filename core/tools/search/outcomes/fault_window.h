// Looks around the last fault of a find: for a moment at which real etcd could be stopped just as well, and for the
// edges of the window in which the fault works. They may lie in any line, also in the middle of a wait.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "search/outcomes/find_check.h"

namespace orrery::outcomes {

// The run to which a search adds its next fault: the scenario itself, or the scenario with the first fault of a pair.
struct FaultStage {
  std::shared_ptr<const Baseline> baseline;  // never compared
  std::optional<PlacedFault> first = {};

  // All faults, if this one is added. `moment` is one of the baseline's.
  std::vector<PlacedFault> faults_with(const FaultMoment& moment, const AddedFault& fault) const;
  // Its results are those of the scenario's own lines.
  FaultTrial try_at(const FaultMoment& moment, const AddedFault& fault, const TrialEnd& end,
                    const ProgressCallback& progress) const;
};

// The find with its window, and at a better moment if there is one. `stage` is that of its last fault.
Find with_window(Find find, const FaultStage& stage, const FindCheck& check,
                 const ProgressCallback& progress);

}  // namespace orrery::outcomes
