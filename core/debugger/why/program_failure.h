// Asks why a student's own Raft failed. The answer leads to the first handler that broke one of Raft's rules
// (handler_rules.h) or, if none did, to the last handlers before the failure.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "replay/checked_world.h"
#include "why/question/question.h"

namespace orrery::explain {

// The name under which the grader records a failure.
inline constexpr std::string_view kLabRequirement = "Lab requirement";
// The same, if the run's last handler replied differently when its events were replayed.
inline constexpr std::string_view kDeterminism = "Determinism";

// A failure that no single step causes: a history that is not linearizable, or what the grader or the fuzzer saved the
// branch for.
std::optional<FoundViolation> program_failure_at_end(const sim::Timeline& timeline);

// Replaces the links before the violation's own, and words the question for the program's author.
WhyQuestion with_handlers(sim::Timeline& timeline, const FoundViolation& failure,
                          WhyQuestion question);

// Null if no handler is known to have broken a rule.
const WhyLink* first_mistake(const std::vector<WhyLink>& links);

}  // namespace orrery::explain
