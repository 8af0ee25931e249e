// Shown: the run that shows a lost point, and where in it the story begins.
//   used by: checker.cc (makes it), checker_main.cc (opens it), gui (plays it)    uses: sim's timeline, story
//   ideas:   what a rule is for often needs a second and a third leader. What leads there is prepared: it belongs to
//            the run, which must replay, but nobody has to press Step for it. The line "mark begin" divides the two.
#pragma once

#include <cstddef>
#include <string_view>

#include "base/result.h"
#include "script/console/runs/saved_run.h"
#include "sim/timeline.h"

namespace orrery::lab::code {

// In a point's story, and in the saved run.
inline constexpr std::string_view kBegin = "mark begin";
// No story takes longer. units: presses of Step
inline constexpr std::size_t kMostPresses = 30;

// The run up to a step, with the lines that it came from. The story begins at `begin`. Where that is no place before
// the step, as in a run that nobody has written, its last presses are the story.
sim::Timeline shown_up_to(const sim::Timeline& run, std::size_t step, std::size_t begin = 0);

// How often a student presses Step from where the story begins to its end.
std::size_t presses_of(const sim::Timeline& shown);

// The run with a digest after each step, so that whoever plays it elsewhere sees where it parts.
lang::SavedRun step_by_step(const sim::Timeline& run);

// As far as the core's own function decides the same: behind its last step the student's decides otherwise. `file`: how
// the run is called. Errors: it can't be read.
Result<lang::SavedRun> agreed_part(std::string_view file, std::string_view run);

}  // namespace orrery::lab::code
