// Finds the line at which a step decided to refuse or to ignore something. A sentence that says so leads there.
#pragma once

#include <cstdint>
#include <optional>

#include "base/probes/recording.h"

namespace orrery::debugger {

// The test behind the error with which the step ended a request, if it did. It is an event of the recording: a traced
// condition, or the start of a line.
std::optional<std::uint32_t> refusing_event(const probes::Recording& recording);
// `event` itself, unless it enters a message's handler that has no condition of its own and returns early because of
// one in a function that it calls. Then it is that condition.
std::uint32_t reason_of_early_return(const probes::Recording& recording, std::uint32_t event);

}  // namespace orrery::debugger
