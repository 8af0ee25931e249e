// Requests: what programs outside have asked a cluster for, call by call, and what they were told.
//   used by: formats.cc    uses: csv.h, sim, words.h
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
// Answers are no part of a run's record: it is performed anew. Each connection has its name in the run.
std::string answers_table(const sim::Timeline& timeline, const ProgressCallback& progress_callback);

}  // namespace orrery::narration
