// Prints the narration of a run, one sentence per line, for `show story` and `step story`.
#pragma once

#include <cstddef>
#include <string>

#include "base/progress_callback.h"
#include "narration/branch_summary.h"
#include "sim/timeline.h"

namespace orrery::script {

// Formats a narrated step with its number and time, followed by its consequences.
std::string story_lines(const narration::NarratedStep& narrated_step);

// The last `count` notable events up to the cursor.
std::string show_story(const sim::Timeline& timeline, std::size_t count,
                       const ProgressCallback& progress_callback = {});

}  // namespace orrery::script
