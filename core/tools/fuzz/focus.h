// FuzzFocus: what a search looks at more closely than at the rest.
//   used by: fuzzer.cc, schedule_normalization.cc    uses: swarm_features.h
//   ideas:   where everything happens at once, what needs two things again and again hardly gets its chance: a lease at
//            a leader that stands still, a crash within a defragmentation. So every other world has an aim of its own,
//            by turns: a few habits all the time, and as many members as they need.
#pragma once

#include <cstdint>
#include <string_view>

#include "tools/fuzz/swarm_features.h"

namespace orrery::fuzz {

struct FuzzFocus {
  SwarmFeatures features;
  std::uint32_t members = 0;  // 0 = as the seed says
  bool is_dangerous = false;  // whoever copies its file or gets another's store mostly dies of it
};

// Of a search for one claim only aims that it can break by. Null = this seed's world has none.
const FuzzFocus* aim_of(std::uint64_t seed, std::string_view invariant);

// The next one and the next one of those that it can break by, over and over. Null = there is none.
const FuzzFocus* aim_no(std::uint64_t which, std::string_view invariant);

// Without these the claim has nothing to be about. Of most claims, and of no claim: none.
SwarmFeatures needed_by(std::string_view invariant);

// One member alone cannot break it.
bool compares_members(std::string_view invariant);

}  // namespace orrery::fuzz
