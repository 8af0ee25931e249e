// Generates a script that reproduces an invariant violation, from all of the run's steps or shrunk to the necessary
// ones.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "base/progress_callback.h"
#include "base/result.h"
#include "sim/timeline.h"

namespace orrery::gui {

struct ViolationScript {
  std::string text;
  std::uint64_t steps = 0;
};

// Uses the current branch up to a position. Canceling the search for a `shorter` script returns the shortest so far.
// Errors: no invariant is violated there, or the members have different bugs, which the `cluster` command cannot
// express.
Result<ViolationScript> violation_script(const sim::Timeline& timeline, std::size_t until,
                                         bool shorter,
                                         const ProgressCallback& progress_callback = {});

// Plays the shrunk script, so that the result can open beside the original run. It has the same errors.
Result<sim::Timeline> shrunk_run(const sim::Timeline& timeline, std::size_t until,
                                 const ProgressCallback& progress_callback = {});

}  // namespace orrery::gui
