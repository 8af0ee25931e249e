// Adapts the invariants' status lights to members that are an external program.
#pragma once

#include <vector>

#include "gui/scene/queries/cluster_checks.h"

namespace orrery::scene {

// Turns what rests on a Go Raft's guessed state into warnings, and makes a member's failure a violation.
// requires: the lights are those of check_lights()
void adapt_to_program(std::vector<CheckLight>& lights, const sim::World& world);

// The fuzzer and the grader also judge progress and the clients' history, which no step violates. They end a saved run
// with the comment "# NAME: SENTENCE". At that run's last step, this adds it as a violation, if there is no other.
void add_recorded_failure(std::vector<CheckLight>& lights, const sim::Timeline& timeline);

}  // namespace orrery::scene
