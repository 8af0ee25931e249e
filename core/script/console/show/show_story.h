// Prints the narration of a run, one sentence per line, for `show story` and `step story`.
#pragma once

#include <cstddef>
#include <string>

#include "sim/narration/branch_summary.h"
#include "sim/timeline.h"

namespace orrery::lang {

// "    41 1.204567s  n3 leads term 2: 2 of 3 voted for it.", and what became true besides below it.
std::string story_lines(const narration::Told& told);

// The last so many things that are worth a stop, up to the cursor.
std::string show_story(const sim::Timeline& timeline, std::size_t count);

}  // namespace orrery::lang
