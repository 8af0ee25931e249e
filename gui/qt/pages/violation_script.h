// PromiseScript: the steps that break a promise, as a script that breaks it again: all of them, or only those it takes.
//   used by: PromiseBanner    uses: hunt (shrink.h), sim (Timeline)
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "base/result.h"
#include "base/progress_callback.h"
#include "sim/timeline.h"

namespace orrery::gui {

struct PromiseScript {
  std::string text;
  std::uint64_t steps = 0;
};

// Of the current branch, up to a position. Errors: nothing is broken there, or members differ in their defects, which
// the line `cluster` can't say. Who stops the search for a `shorter` one has what was left out until then.
Result<PromiseScript> promise_script(const sim::Timeline& timeline, std::size_t until, bool shorter,
                                     const Patience& patience = {});

}  // namespace orrery::gui
