// Narrows down what the failed writes of a history can have done. Each may have taken effect at any later time or
// never, and a run with a crash has hundreds, so a search that tried them all would not end. The log shows which were
// never proposed, and watches, reads and the log show the revision of most others.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "real_etcd/robustness/merged_log.h"
#include "real_etcd/robustness/recorded_history.h"

namespace orrery::robustness {

struct UncertainWrite {
  std::size_t operation = 0;  // an index into RecordedHistory::operations
  std::int64_t revision = 0;  // the only revision that it can have created; 0 = any
  // An earlier write in the list that no client could tell from this one. Only the first unused one needs to be tried.
  std::optional<std::size_t> twin = {};
};

// Returns the failed requests that may have changed the store, in the order of their calls.
// requires: the operations are sorted by call
std::vector<UncertainWrite> uncertain_writes(const RecordedHistory& history, const MergedLog& log);

}  // namespace orrery::robustness
