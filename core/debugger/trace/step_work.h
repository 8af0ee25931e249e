// Tells the work of a step from its bookkeeping, in a recording of its calls and lines (base/probes/recording.h). Links
// to the source lead to the line that this chooses, and the debugger's call tree folds the rest.
#pragma once

#include <cstdint>
#include <optional>
#include <span>

#include "base/condition_trace.h"
#include "base/probes/recording.h"

namespace orrery::trace {

// Whether the function only serves the simulator or the debugger: it schedules, notes, or looks up a switch.
bool is_bookkeeping(const probes::RecordedCall& call);

struct WorkLine {
  std::uint32_t call = 0;
  std::uint32_t event = 0;  // a Guard, or else the call's Enter
};

// In the last message handler or phase that the step entered: the last traced condition that was false, which is
// usually why it returned early, or else the last one, or else its entry. Nothing if the recording is empty.
std::optional<WorkLine> work_line(const probes::Recording& recording,
                                  std::span<const GuardRecord> guards);

}  // namespace orrery::trace
