// Anonymizes a saved run by replaying it with different keys, values and names. All data is collected first, because
// pseudonyms must preserve the order of all strings. An action that is impossible with the pseudonyms is an error, so
// the result is always the same scenario.
#pragma once

#include "anonymize/pseudonyms.h"
#include "base/result.h"
#include "sim/timeline.h"

namespace orrery::anonymize {

// Collects the user data in the run, without assigning pseudonyms yet. Fails with the name of an unreadable file.
Result<Pseudonyms> data_of(const sim::Timeline& timeline);
// Whether the current branch has a step of a real client or member, or a disk with a key, value or name that none of
// the run's own commands has. So a backup that the run has made and restored is no real data.
bool has_real_data(const sim::Timeline& timeline);
// The current branch, with the cursor where it was. `used` receives the pseudonyms, for check_no_leak().
Result<sim::Timeline> anonymized(const sim::Timeline& timeline, Pseudonyms* used = nullptr);

}  // namespace orrery::anonymize
