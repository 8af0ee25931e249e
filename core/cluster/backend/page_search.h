// Provides fast key comparison and prefetching for searches and scans over bbolt pages. Most keys differ in their
// first eight bytes, which compare as one integer. Pages are scattered in memory and the CPU prefetches only within
// one, so scans request the next page early.
#pragma once

#include <algorithm>
#include <cstddef>

#include "backend/page.h"

namespace orrery::backend {

// Returns a < b, comparing the first eight bytes as one integer.
inline bool comes_before(BytesView a, BytesView b) {
  const std::uint64_t head_a = head_of(a);
  const std::uint64_t head_b = head_of(b);
  return head_a == head_b ? a < b : head_a < head_b;
}

// Prefetches the start of a page (the header, elements and first records), so that a search waits for memory once
// instead of once per cache line. The CPU prefetches the rest during a sequential read.
inline void prefetch(PageView page) {
  constexpr std::size_t kLine = 64;
  constexpr std::size_t kAhead = 12 * kLine;
  const BytesView bytes = page.bytes().substr(0, kAhead);
  for (std::size_t at = 0; at < bytes.size(); at += kLine) __builtin_prefetch(bytes.data() + at);
}

}  // namespace orrery::backend
