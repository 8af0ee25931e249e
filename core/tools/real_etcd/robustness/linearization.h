// Checks a recorded history for linearizability, and finds the first response that no order explains.
//
// The search visits the responses in the order in which they arrived, and keeps every state that explains all of them
// so far. An operation is linearized only when its own response or another one needs it. Revisions fix the order of
// writes, so there is usually a single state. The register checker in sim/linearizability cannot do this job: it
// checks each key alone, while a revision or a range spans all keys.
//   from: Lowe, Testing for linearizability (2017): just-in-time linearization
#pragma once

#include <cstdint>

#include "base/progress_callback.h"
#include "real_etcd/robustness/check_result.h"
#include "real_etcd/robustness/merged_log.h"
#include "real_etcd/robustness/recorded_history.h"

namespace orrery::robustness {

struct LinearizationLimits {
  std::uint64_t bytes = 1'000'000'000;
  std::uint64_t steps = 10'000'000;  // requests executed on the model
  ProgressCallback progress = {};
};

// requires: the operations are sorted by call
ReportCheck check_linearizability(const RecordedHistory& history, const MergedLog& log,
                                  const LinearizationLimits& limits);

}  // namespace orrery::robustness
