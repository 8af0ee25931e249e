// Runs breakpoints over new steps and over recorded history, in either direction.
//
// A world cannot be stepped backward. Like rr, a reverse scan therefore replays the stretch between the nearest
// checkpoint and the cursor, and then the stretch before that, so each step is replayed at most once.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "script/console/debugger/breakpoints.h"

namespace orrery::script {

class DebuggedRun;
class RunStepper;

// Hits before the `stops_from`th are counted but do not stop.
void add_breakpoint(RunStepper& on, Trigger trigger, std::uint64_t stops_from);
// Called after each new step.
void check_breakpoints(RunStepper& on);
// Called after the cursor has moved without a new step. No hit is counted.
void resample_breakpoints(DebuggedRun& on);

// The numbers of the breakpoints that the recorded step leading to `position` triggers. No hit is counted.
std::vector<std::uint64_t> breakpoints_at(RunStepper& on, std::size_t position);
// Moves the cursor forward over recorded steps, to the next breakpoint or to `end`.
Result<void> continue_recorded(RunStepper& on, std::size_t end);
// Moves the cursor back to the previous breakpoint, or to the start.
Result<void> continue_backward(RunStepper& on);
// The last position up to `until` at which the trigger fired, or 0.
Result<std::size_t> last_firing(RunStepper& on, const Trigger& trigger, std::size_t until);

}  // namespace orrery::script
