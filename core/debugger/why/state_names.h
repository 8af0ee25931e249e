// Says in plain words which part of a member's state differs from the run with the fix.
#pragma once

#include <string>
#include <string_view>

#include "why/answer.h"

namespace orrery::explain {

// "consistent index" for "consistent". A field without a common name keeps its name in the code:
// "stores_hash in the compaction".
std::string state_name(std::string_view path);

// "n1's key index entry for k1 is missing; with the fix it is {7 deleted}". Values that only the code explains are left
// out: "With the fix, n1's apply loop is different after this step".
std::string difference_clause(const StateDifference& difference);

}  // namespace orrery::explain
