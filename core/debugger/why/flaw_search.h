// Finds the bug or missing rule behind an outcome, and the execution of its line that did the damage.
//
// A faulty line runs many times, mostly without harm, and the first state that it changes need not matter either. The
// execution that did the damage is the last one before which the fix still prevents the outcome.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

#include "replay/trials.h"
#include "why/answer.h"

namespace orrery::explain {

// These two run trials, so their results count only if none is pending afterwards.

// A fix that prevents the outcome, from the first execution on: of one flaw if that is enough, or else of all.
std::optional<RunChange> find_helpful_fix(Trials& trials, const ReplaySource& source);
// The same fix, from the last execution at which it still helps.
RunChange latest_helpful_fix(Trials& trials, const ReplaySource& source, RunChange fix);

struct FaultyExecution {
  Flaw flaw = {};
  WhyLink link = {};  // without its test
  std::optional<StateDifference> difference = {};
  std::string_view description = {};  // of a bug, from its row
};

// Describes the execution at `fix.fixed_from` or, if that changes nothing, the last earlier one that does.
FaultyExecution describe_execution(const ReplaySource& source, const RunChange& fix);

// Liveness is checked by looking ahead, so a run can violate it before it has executed the faulty line at all. This
// looks ahead for the line in the same way. Its link is at `position`.
std::optional<FaultyExecution> find_coming_execution(sim::Timeline timeline, std::size_t position);

}  // namespace orrery::explain
