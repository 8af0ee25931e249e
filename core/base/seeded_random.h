// Provides the simulator's deterministic random values. Each value is hash(seed, purpose, owner, counter for that
// purpose) instead of a generator's next output, so removing one action from a run does not change the values that
// other actions see.
#pragma once

#include <cstdint>

#include "base/digest.h"

namespace orrery {

enum class Purpose : std::uint8_t {
  ElectionTimeout,
  LinkLatency,
  DiskLatency,
  ClientChoice,
  NewLeaseId,
  AuthToken,
  PasswordSalt,
  Schedule,
  Fault,
  TestData,
  WatchProgress,
};

constexpr std::uint64_t draw(std::uint64_t seed, Purpose purpose, std::uint64_t owner,
                             std::uint64_t counter) {
  return combine(combine(combine(mix(seed), static_cast<std::uint64_t>(purpose)), owner), counter);
}

// A number in [0, bound), without floating point; bound > 0.
constexpr std::uint64_t below(std::uint64_t random, std::uint64_t bound) {
  __extension__ using Wide = unsigned __int128;
  return static_cast<std::uint64_t>((static_cast<Wide>(random) * bound) >> 64);
}

}  // namespace orrery
