// Checks two properties that apply to every run: no member panics (NobodyPanics), and the cluster can elect a leader
// (Progress). The fuzzer detects both as they happen. This file checks them for a single state, testing liveness by
// running a copy of the world forward.
#pragma once

#include "base/violation.h"
#include "sim/world.h"

namespace orrery::invariants {

// requires: has_panicked(member)
Violation panic_of(const server::Member& member);
// Members that exited because they were removed are ignored.
Violations panic_violations(const sim::World& world);

// Reports a violation if there is no leader, no fault prevents one, and none is elected within twenty election
// timeouts.
Violations progress_violations(const sim::World& world);

// A stricter form of Progress: within the same time, one leader must last for five election timeouts, commit an entry
// of its term and bring every running member up to date. It always runs the world forward, so progress_violations()
// uses it only after a rule that protects liveness was omitted.
Violations stability_violations(const sim::World& world);

}  // namespace orrery::invariants
