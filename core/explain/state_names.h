// Says in plain words which part of a member's state differs from the run with the fix.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "explain/answer.h"

namespace orrery::explain {

// "saved consistent index" for "consistent_in_tx", or nothing if the field has no common name.
std::optional<std::string> state_name(std::string_view path);

// "n1's key index entry for k1 is missing; with the fix it is {7 deleted}". A field that has no common name is given
// by its component, with its path beside it.
std::string difference_clause(const StateDifference& difference);

}  // namespace orrery::explain
