// Says in plain words which part of a member's state differs from the run with the fix.
#pragma once

#include <string>
#include <string_view>

#include "narration/worded_fact.h"
#include "why/answer.h"

namespace orrery::explain {

// "consistent index" for "consistent". A field without a common name keeps its name in the code:
// "stores_hash in the compaction".
std::string state_name(std::string_view path);

// The kind of a difference whose values only the code could explain.
inline constexpr std::string_view kVagueDifference = "fix-changes-part";

// "n1's key index entry for k1 is missing; with the fix it is {7 deleted}".
// `world` has the names of members and leases.
narration::WordedFact difference_fact(const StateDifference& difference, const sim::World& world);

}  // namespace orrery::explain
