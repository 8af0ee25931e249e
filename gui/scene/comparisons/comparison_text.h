// Puts a comparison into one sentence for the headline: first the numbers, and then what the member did.
#pragma once

#include <cstddef>
#include <string>

#include "gui/scene/comparisons/comparison.h"

namespace orrery::scene {

std::string describe_comparison(const Comparison& comparison);

// The least number of voters that is more than half of them.
constexpr std::size_t majority_of(std::size_t voters) {
  return voters / 2 + 1;
}

}  // namespace orrery::scene
