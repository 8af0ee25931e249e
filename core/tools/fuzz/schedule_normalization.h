// ScheduleNormalizer: a short run in which nearly all happens in its turn, and the same claim breaks.
//   used by: shrink.cc    uses: fuzzer.h
//   ideas:   of a run in which chance had its way all the time, hardly anything can be left out soon: each step hangs
//            on those before it. So other runs are tried first: with one member alone, then in the same world; without
//            a step out of turn, then as the hunter plays.
#pragma once

#include <cstdint>

#include "base/progress_callback.h"
#include "tools/fuzz/shrink.h"

namespace orrery::fuzz {

// The story itself, where none is found for an eighth of the budget each. units: steps
FuzzScenario normalize_schedule(const FuzzScenario& story, std::uint64_t budget,
                                const ProgressCallback& progress_callback);

}  // namespace orrery::fuzz
