// ViolationScript: the steps that break a promise, as a script that breaks it again: all of them, or only those it takes.
//   used by: ViolationBanner    uses: hunt (shrink.h), sim (Timeline)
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

// Of the current branch, up to a position. Errors: nothing is broken there, or members differ in their defects, which
// the line `cluster` can't say. Who stops the search for a `shorter` one has what was left out until then.
Result<ViolationScript> violation_script(const sim::Timeline& timeline, std::size_t until,
                                         bool shorter,
                                         const ProgressCallback& progress_callback = {});

}  // namespace orrery::gui
