// Checks that an external node is deterministic, by comparing its replies with those that it gave earlier to the same
// input.
#pragma once

#include <string>

namespace orrery::programs {

// "first it said X, now Y", of the first effect that differs, and what usually causes that; empty = they mean the same.
// In which order different members are sent something, and an object's keys stand, doesn't count.
std::string difference(const std::string& before, const std::string& now);

}  // namespace orrery::programs
