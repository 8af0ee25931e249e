// Makes a violation's sentence readable. Raft's invariants know members only by their hexadecimal IDs, whereas every
// view and command calls them n1, n2 and so on.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/violation.h"
#include "sim/world.h"

namespace orrery::invariants {

// Replaces each member's ID by its name, and drops a leading "n1: " if the sentence then starts with n1 anyway.
std::string with_member_names(std::string sentence, const sim::World& world);

// The numbers of the members that the violation is about, each once. The first is the one at which it was found.
std::vector<std::uint32_t> members_of(const Violation& violation, const sim::World& world);

}  // namespace orrery::invariants
