// Implements delta debugging: removing ever smaller groups of adjacent elements from a failing input while it still
// fails. It is applied to the fuzzer's lines (shrink.h), to the user's (scenario_shrink.h), and by the grader of the
// Raft labs to single actions.
//   from: Zeller, Hildebrandt: Simplifying and Isolating Failure-Inducing Input (ddmin)
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

namespace orrery::fuzz {

// Overlapping groups find more, at about twice the number of replays: they start every half group, and groups of at
// most four elements are tried in every size and at every position.
enum class RemovalGroups : std::uint8_t { Disjoint, Overlapping };

// Makes one pass. `length()` is the input's current length, and `goes_on()` says whether there is budget left.
// `remove(at, count)` replays the input without that group, and adopts the result and returns true if it still fails.
template <class Length, class GoesOn, class Remove>
void remove_groups(RemovalGroups groups, const Length& length, const GoesOn& goes_on,
                   const Remove& remove) {
  const bool overlap = groups == RemovalGroups::Overlapping;
  for (std::size_t size = std::max<std::size_t>(length() / 2, 1); size > 0;) {
    const bool is_small = overlap && size <= 4;
    std::size_t stride = size;
    if (overlap) stride = is_small ? 1 : size / 2;
    // The last of the disjoint groups may be shorter.
    for (std::size_t at = 0; at + (overlap ? size : 1) <= length() && goes_on();) {
      if (!remove(at, std::min(size, length() - at))) at += stride;
    }
    size = is_small ? size - 1 : size / 2;
  }
}

}  // namespace orrery::fuzz
