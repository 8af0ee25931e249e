// Exports the requests that external clients made during a run, and the responses, one row per call.
#pragma once

#include <string>

#include "base/progress_callback.h"
#include "sim/timeline.h"

namespace orrery::narration {

// `if mod /a = 5: put /a (412 bytes), else: get /a`; keys in full, values by their size.
std::string asked_words(const rpc::Request& request);
std::string asked_words(const rpc::WatchRequest& request);
// From the actions alone, so that a run of hours takes a moment.
std::string requests_table(const sim::Timeline& timeline,
                           const ProgressCallback& progress_callback);
// Replays the run, because responses are not recorded. Connections are named as in the run.
std::string answers_table(const sim::Timeline& timeline, const ProgressCallback& progress_callback);

}  // namespace orrery::narration
