// Anonymizes a saved run by replaying it with different keys, values and names. All data is collected first, because
// pseudonyms must preserve the order of all strings. An action that is impossible with the pseudonyms is an error, so
// the result is always the same scenario.
#pragma once

#include "anonymize/pseudonyms.h"
#include "base/progress_callback.h"
#include "base/result.h"
#include "sim/timeline.h"

namespace orrery::anonymize {

// Whether the current branch has a step of a real client or member, or a disk with a key, value or name that none of
// the run's own commands has. So a backup that the run has made and restored is no real data.
bool has_real_data(const sim::Timeline& timeline);
// A copy of the current branch alone, with the cursor where it was. It fills and settles `pseudonyms`, whose scope says
// what is replaced.
Result<sim::Timeline> anonymized(const sim::Timeline& timeline, Pseudonyms& pseudonyms,
                                 const ProgressCallback& progress = {});

}  // namespace orrery::anonymize
