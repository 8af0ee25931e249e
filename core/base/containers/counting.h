// Lists consecutive numbers, such as the indexes of a vector that are to be sorted in its place.
#pragma once

#include <cstddef>
#include <ranges>
#include <vector>

namespace orrery {

template <class T = std::size_t>
std::vector<T> counting(std::size_t count, T first = 0) {
  return std::views::iota(first, static_cast<T>(first + count)) | std::ranges::to<std::vector>();
}

}  // namespace orrery
