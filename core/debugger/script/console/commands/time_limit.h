// Adds a user's duration to the virtual clock without overflow.
#pragma once

#include <algorithm>
#include <cstdint>

#include "base/strong_types.h"

namespace orrery::script {

// Nanos holds 292 years, and timers that are set at the end of a run still have to fit.
inline constexpr Nanos kEndOfTime = seconds(std::int64_t{250} * 365 * 24 * 3600);

// The moment `duration` after `now`, or kEndOfTime if that is earlier.
inline Nanos time_limit_after(Nanos now, Nanos duration) {
  return now + std::min(duration.value(), kEndOfTime.value() - now.value());
}

}  // namespace orrery::script
