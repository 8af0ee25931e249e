// An armed crash waits until its member reaches a failpoint (`crash ... at POINT --arm`). It is stored as that
// failpoint's `panic` term, whose text says which writes survive, so it is part of the world: it is saved, rewound and
// canceled like any failpoint.
//
// A panic would keep every write, so the interpreter performs a Crash in place of the step that would panic. A
// preview that lets the step run still sees the member stop at the same step.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/action.h"
#include "sim/world.h"

namespace orrery::sim {

struct ArmedCrash {
  Crash crash;
  std::string point;
};

// The action that arms the crash, and its inverse.
Action arming_of(const ArmedCrash& armed);
std::optional<ArmedCrash> crash_armed_by(const Action& action);

// In the order of the members.
std::vector<ArmedCrash> armed_crashes(const World& world);

// What to perform instead of `next` if that reaches an armed crash, and otherwise nothing.
std::vector<Action> crash_instead_of(const World& world, const Action& next);

}  // namespace orrery::sim
