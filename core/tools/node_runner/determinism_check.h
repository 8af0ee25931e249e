// compare: did a program say the same again?
//   used by: node_process_pool.cc    uses: nothing
#pragma once

#include <string>

namespace orrery::programs {

// "first it said X, now Y", of the first effect that differs, and what usually causes that; empty = they mean the same.
// In which order different members are sent something, and an object's keys stand, doesn't count.
std::string difference(const std::string& before, const std::string& now);

}  // namespace orrery::programs
