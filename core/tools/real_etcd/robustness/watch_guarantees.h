// Checks recorded watches against etcd's watch guarantees. Five of them concern a watch's responses alone. The others
// compare its events with the replayed log, and are incomplete for revisions that the log does not cover.
//   from: etcd's documentation, "KV API guarantees"; etcd tests/robustness/validate/watch.go
#pragma once

#include <vector>

#include "real_etcd/robustness/check_result.h"
#include "real_etcd/robustness/merged_log.h"
#include "real_etcd/robustness/recorded_history.h"

namespace orrery::robustness {

// Returns one check for each guarantee.
std::vector<ReportCheck> check_watches(const RecordedHistory& history, const MergedLog& log);

}  // namespace orrery::robustness
