// Checks the postconditions of a scenario's sections that the script language cannot express.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "sim/timeline.h"

namespace orrery::lab::raft_grader {

// Between members, ever.
std::uint64_t messages_in(const sim::World& world);

// What is wrong at the run's end, in a sentence; empty = nothing, or there is nothing to look at for this rule.
// `begin`: the step where the rule's section begins
std::string look_at_section(std::string_view rule, sim::Timeline run, std::size_t begin);

}  // namespace orrery::lab::raft_grader
