// Exports the requests that external clients made during a run, and the responses, one row per call.
#pragma once

#include <string>

#include "base/progress_callback.h"
#include "sim/timeline.h"

namespace orrery::exporter {

// Describes a request with full keys and the sizes of values: `if mod /a = 5: put /a (412 bytes), else: get /a`.
std::string describe_request(const rpc::Request& request);
std::string describe_request(const rpc::WatchRequest& request);
// Reads only the recorded actions, without a replay, so it is fast even for a run of hours.
std::string requests_table(const sim::Timeline& timeline,
                           const ProgressCallback& progress_callback);
// Replays the run, because responses are not recorded. Connections are named as in the run.
std::string answers_table(const sim::Timeline& timeline, const ProgressCallback& progress_callback);

}  // namespace orrery::exporter
