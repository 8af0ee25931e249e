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

// Describes what is wrong at the end of the run. Empty if nothing is, or if the rule has no postcondition. `begin` is
// the first step of the rule's section.
std::string look_at_section(std::string_view rule, sim::Timeline run, std::size_t begin);

}  // namespace orrery::lab::raft_grader
