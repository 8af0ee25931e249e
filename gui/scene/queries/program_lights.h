// Adapts the invariants' status lights to members that are an external program.
#pragma once

#include <vector>

#include "gui/scene/queries/cluster_checks.h"
#include "narration/branch_summary.h"

namespace orrery::scene {

// Turns what rests on a Go Raft's guessed state into warnings, and makes a member's failure a violation.
// requires: the lights are those of check_lights()
void adapt_to_program(std::vector<CheckStatus>& lights, const sim::World& world);

// At the last step of a run that was saved for a failure, this adds that as a violation, if there is no other.
void add_recorded_failure(std::vector<CheckStatus>& lights, const sim::Timeline& timeline);

// Words a violated light for the banner. A program's own failure is named by its kind, which need not be a panic.
narration::Sentence violation_sentence(const CheckStatus& status, const sim::World& world);

}  // namespace orrery::scene
