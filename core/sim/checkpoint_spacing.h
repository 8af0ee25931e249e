// Decides how far apart the checkpoints of a run are kept. A checkpoint retains everything that later steps overwrite,
// so checkpoints at a fixed interval make memory grow much faster than the run. They are dense near the cursor, where
// the user steps back, and sparser with distance.
#pragma once

#include <algorithm>
#include <bit>
#include <cstddef>

namespace orrery::sim {

// The least interval between a timeline's checkpoints, except near the cursor.
inline constexpr std::size_t kDistantInterval = 1024;

// The interval between checkpoints that are `distance` steps from the cursor, in a run of `length` steps. It is a
// power of two and at least `least`, so a checkpoint that is kept at one distance is also kept at any shorter one.
// requires: `least` is a power of two
constexpr std::size_t checkpoint_interval(std::size_t distance, std::size_t length,
                                          std::size_t least) {
  // A run keeps up to 512 distant checkpoints. Once it is longer than that allows, each doubling halves their number,
  // because both the world and what changes between two checkpoints have grown.
  constexpr std::size_t kMaxKept = 512;
  constexpr std::size_t kFewestKept = 32;
  const std::size_t rounded = std::bit_ceil(length);
  const std::size_t excess = std::max<std::size_t>(1, rounded / (kMaxKept * least));
  const std::size_t widest = rounded / std::max(kFewestKept, kMaxKept / excess);
  return std::max(least, std::min(widest, std::bit_floor(distance) / 4));
}

}  // namespace orrery::sim
