// Words the mistakes of an external node for its author.
#pragma once

#include <string>

#include "base/violation.h"
#include "sim/world.h"

namespace orrery::invariants {

// A violation as one sentence. A member's own failure names the member and the cause, and needs no invariant's name.
std::string failure_sentence(const Violation& violation);

// Any unknown field of `show` is a variable, so a typo there is no protocol error. This returns a sentence about a
// field that resembles a standard one that no member has reported, or else an empty string.
std::string misnamed_field_hint(const sim::World& world);

}  // namespace orrery::invariants
