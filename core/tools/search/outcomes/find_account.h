// Tells what happens in a find's run: by the facts that Why? finds about its symptom, and by the log messages that
// its control lacks. Both are read from the two runs, so no kind of fault needs words of its own.
#pragma once

#include <optional>

#include "search/outcomes/find_check.h"

namespace orrery::outcomes {

// Nothing if the user has stopped it. requires: the find has a fault
std::optional<FindAccount> account_of(const Find& find, const Baseline& baseline,
                                      const UserReport& report, const ProgressCallback& progress);

}  // namespace orrery::outcomes
