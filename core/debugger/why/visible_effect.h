// Finds the step at which a faulty line's damage first shows in what a member does, such as a write that it alone
// rejects. The damage itself is only a wrong value, and the violation that follows is only its result.
#pragma once

#include <cstddef>
#include <optional>

#include "why/counterfactual.h"
#include "why/question/link.h"

namespace orrery::explain {

// The first step after the faulty line, and before `end`, in which the same member rejects or loses something that it
// does not in the run with the fix.
std::optional<WhyLink> first_visible_effect(sim::Timeline& timeline, const WhyLink& faulty,
                                            const Counterfactual& with_fix, std::size_t end);

// An invariant compares members only once they have finished an entry. This is `step` or the previous step of its
// lane, if that rejects something. The link is not tested.
std::optional<WhyLink> rejection_at(sim::Timeline& timeline, std::size_t step);

}  // namespace orrery::explain
