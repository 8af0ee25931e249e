// Searches a finished page for the original data of an anonymized run. It shares no logic with the replacement, so a
// place that the replacement misses stops the page instead of leaking.
//   limits: a string that cannot be told from the page's own text is not searched for: one of fewer than 4 bytes, a
//            number of fewer than 8 digits, or a part of the console's help. In disks, packets and the title the
//            minimum is 8 bytes, and in the narration, which is generated from the embedded run, 16.
#pragma once

#include <string_view>

#include "anonymize/pseudonyms.h"
#include "base/result.h"

namespace orrery::anonymize {

struct SharedPage {
  std::string_view html;
  std::string_view title;
  std::string_view web_app;  // the page before the run was put in; empty for a text page
};

// Fails with the first key, value, name or password that remains, as itself or escaped, in base64 or in hexadecimal.
// requires: the pseudonyms are settled
Result<void> check_no_leak(const SharedPage& page, const Pseudonyms& pseudonyms);

}  // namespace orrery::anonymize
