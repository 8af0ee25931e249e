// Names a step in a few of the user's words, such as "n2 has the entry". The name stands at an edge of the map, and
// completes a sentence such as "n1 crashes, after ...".
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "script/faults/step_events.h"
#include "sim/world.h"

namespace orrery::outcomes {

// `events` are those that EventCounter has found in the step.
std::string step_label(const sim::World& before, const sim::Action& action, const sim::World& after,
                       const std::vector<script::StepEvent>& events);
// "n1 syncs its WAL again"
std::string repeated_label(const std::string& label, std::size_t times);

}  // namespace orrery::outcomes
