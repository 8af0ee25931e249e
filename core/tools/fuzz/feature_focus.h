// FuzzFocus concentrates a fuzzing run on one area. With all features mixed, bugs that need a specific combination
// rarely trigger, such as a lease on a paused leader or a crash during defragmentation. Every second world therefore
// takes the next focus in turn, which keeps a few swarm features always on and uses as many members as they need.
#pragma once

#include <cstdint>
#include <string_view>

#include "tools/fuzz/swarm_features.h"

namespace orrery::fuzz {

struct FuzzFocus {
  SwarmFeatures features;
  std::uint32_t members = 0;  // 0 = as the seed says
  // usually crash a member that is defragmenting or installing a snapshot
  bool is_dangerous = false;
};

// When fuzzing for one invariant, picks only a focus that can violate it. Returns null if this seed has no focus.
const FuzzFocus* aim_of(std::uint64_t seed, std::string_view invariant);

// Cycles through the focuses that can violate the invariant. Returns null if there is none.
const FuzzFocus* aim_no(std::uint64_t which, std::string_view invariant);

// Returns the features without which the invariant cannot be violated. For most invariants there are none.
SwarmFeatures needed_by(std::string_view invariant);

// Reports whether violating the invariant takes more than one member.
bool compares_members(std::string_view invariant);

}  // namespace orrery::fuzz
