// Runs the failpoints that are set on a member. `sleep` and `panic` take effect before the lane phase that the
// failpoint's name maps to (crash_points.h). `return` takes effect where the code asks for it.
//   differs: a lane (simulated goroutine) that sleeps at a failpoint can hold more locks than etcd's goroutine would.
//   from: gofail runtime/terms.go (eval)
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "server/simulator/lane.h"

namespace orrery::server {

class Member;

// While this failpoint is set, a read takes two steps (reads/held_read.h).
inline constexpr std::string_view kHeldReadPoint = "handler.read";
bool holds_reads(const Member& member);

// Returns true if the lane falls asleep instead of running its phase. Throws MemberPanic for a `panic` term.
bool stops_at_failpoint(Context& context, const LaneId& lane);
// Postpones a lane that sleeps in a failpoint.
Readiness after_failpoint_sleep(const ConstContext& context, const LaneId& lane, Readiness ready);
// Returns the failpoint's error if its term is `return`.
std::optional<std::string> failpoint_error(Context& context, std::string_view name);

}  // namespace orrery::server
