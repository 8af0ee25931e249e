// Describes a checked robustness test report in words, for `orrery open` and the debugger.
#pragma once

#include <string>

#include "real_etcd/robustness/report_check.h"

namespace orrery::robustness {

// The verdict in one sentence.
std::string headline_of(const CheckedReport& report);
// The names of the checks with this outcome, separated by commas.
std::string checks_with(const CheckedReport& report, CheckOutcome outcome);
// The headline, the first violation of each check, every check's outcome, and the timeline.
std::string to_text(const CheckedReport& report);

}  // namespace orrery::robustness
