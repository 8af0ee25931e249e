// Asks why a run with a student's C++ function failed. The answer leads from the first wrong call to the harm.
#pragma once

#include <optional>

#include "replay/checked_world.h"
#include "why/question/question.h"

namespace orrery::explain {

// What the grader saved the branch for or, failing that, the fact that it has a wrong call.
std::optional<FoundViolation> function_failure_at_end(const sim::Timeline& timeline);

// Adds the wrong calls before the failure to the question's links, and words it for the function's author.
WhyQuestion with_wrong_calls(sim::Timeline& timeline, const FoundViolation& failure,
                             WhyQuestion question);

// Begins the answer about a request, a watch or the store with the first wrong call before its outcome, if any.
// What follows in the answer assumes correct code.
void mention_wrong_call(sim::Timeline timeline, WhyQuestion& question);

}  // namespace orrery::explain
