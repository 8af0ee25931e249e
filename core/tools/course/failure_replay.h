// Prepares the run that demonstrates a lost point. Showing why a rule matters often takes two or three leader
// changes. That setup must be part of the run for it to replay, but the student should not have to step through it,
// so the line "mark begin" separates it from the interesting part.
#pragma once

#include <cstddef>
#include <string_view>

#include "script/runs/saved_run.h"
#include "sim/timeline.h"

namespace orrery::course::function_grader {

// Ends the setup, both in a point's scenario and in the saved run.
inline constexpr std::string_view kBegin = "mark begin";
// The maximum length of a scenario after its setup.
// units: presses of Step
inline constexpr std::size_t kMaxPresses = 30;

// Returns the run up to `step`, with its command lines. The interesting part starts at `begin`. If `begin` is not
// before `step`, as in a fuzzed run, the last few steps are used.
sim::Timeline shown_up_to(const sim::Timeline& run, std::size_t step, std::size_t begin = 0);

// The number of presses of Step from the end of the setup to the end of the run.
std::size_t presses_of(const sim::Timeline& shown);

// Records a digest after every step, so that a replay elsewhere shows exactly where it diverges.
script::SavedRun step_by_step(const sim::Timeline& run);

}  // namespace orrery::course::function_grader
