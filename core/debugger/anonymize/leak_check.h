// Searches an anonymized run for the original data. It shares no logic with the replacement, so a place that the
// replacement misses stops the copy instead of leaking.
//   limits: a string that cannot be told from the run's own text is not searched for: one of fewer than 4 bytes, a
//            number of fewer than 8 digits, or a part of the console's help. In disks, packets and the title the
//            minimum is 8 bytes.
#pragma once

#include <string_view>

#include "anonymize/pseudonyms.h"
#include "base/result.h"
#include "script/runs/saved_run.h"

namespace orrery::anonymize {

// Fails with the first key, value, name or password that remains, as itself or escaped, in base64 or in hexadecimal.
// requires: the pseudonyms are settled
Result<void> check_no_leak(const script::SavedRun& run, std::string_view title,
                           const Pseudonyms& pseudonyms);

}  // namespace orrery::anonymize
