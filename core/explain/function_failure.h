// Asks why a run with a student's C++ function failed. The answer leads from the first wrong call to the harm.
#pragma once

#include <optional>

#include "explain/checked_world.h"
#include "explain/question/question.h"

namespace orrery::explain {

// What the grader saved the branch for or, failing that, the fact that it has a wrong call.
std::optional<FoundViolation> function_failure_at_end(const sim::Timeline& timeline);

// Adds the wrong calls before the failure to the question's links, and words it for the function's author.
WhyQuestion with_wrong_calls(sim::Timeline& timeline, const FoundViolation& failure,
                             WhyQuestion question);

}  // namespace orrery::explain
