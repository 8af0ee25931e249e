// A binary search for callers that can guess where the answer is. It steps away from the guess by 1, 2, 4, ...
// positions until it has passed the answer, and bisects only that stretch, so the cost grows with the error of the
// guess.
#pragma once

#include <algorithm>
#include <cstddef>

namespace orrery {

// Returns the first of `count` positions for which is_before(position) is false, or `count` if there is none. Any
// guess gives the same result.
// requires: is_before is true up to some position, and false from there on
template <class IsBefore>
std::size_t partition_point_near(std::size_t count, std::size_t guess, const IsBefore& is_before) {
  if (count == 0) return 0;
  std::size_t low = 0;  // is_before is true for all earlier positions
  std::size_t high = std::min(guess, count - 1);
  if (is_before(high)) {
    low = high + 1;
    high = count;  // is_before is false from here on
    for (std::size_t step = 1; low + step <= count; step *= 2) {
      if (!is_before(low + step - 1)) {
        high = low + step - 1;
        break;
      }
      low += step;
    }
  } else {
    for (std::size_t step = 1; step <= high; step *= 2) {
      if (is_before(high - step)) {
        low = high - step + 1;
        break;
      }
      high -= step;
    }
  }
  while (low < high) {
    const std::size_t middle = (low + high) / 2;
    if (is_before(middle)) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return low;
}

}  // namespace orrery
