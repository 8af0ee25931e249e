// Retell: the deeds of a story at other moments, each with a little time behind it and nothing out of turn.
//   used by: shrink.cc    uses: scenario_player.h
//   ideas:   most defects hang on what was done, not on which message overtook which. So a run is told anew, with
//            other waits each time and ever fewer deeds, as long as the same claim breaks. What hangs on a single
//            moment cannot be told so.
#pragma once

#include <cstdint>

#include "base/progress_callback.h"
#include "tools/fuzz/shrink.h"

namespace orrery::fuzz {

// The story itself, where it can't be told so in so many steps.
FuzzScenario retold(const FuzzScenario& story, std::uint64_t budget,
                    const ProgressCallback& progress_callback);

}  // namespace orrery::fuzz
