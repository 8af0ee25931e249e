// A margin is how much of a cause's duration, delay or rate the scenario survives. It states only two amounts that were
// both played, so it stays true if a much smaller or larger one happens to behave differently.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "replay/intervention.h"
#include "replay/margin_line.h"

namespace orrery::explain {

// Two neighbors among the amounts with two significant digits.
struct MarginBounds {
  std::uint64_t seed = 0;
  std::int64_t survived = 0;  // 0 = not even the smallest amount is
  std::int64_t not_survived = 0;

  friend bool operator==(const MarginBounds&, const MarginBounds&) = default;
};

struct Margin {
  LineOfFault line;
  VariedLine varied;
  // The labels of the lines that ended the fault, if a period has taken their place.
  std::vector<std::string> left_out = {};
  MarginBounds bounds = {};
  // Only those with which the same member leads when the faults begin, and the whole fault is not survived either.
  std::vector<MarginBounds> other_seeds = {};

  friend bool operator==(const Margin&, const Margin&) = default;
};

}  // namespace orrery::explain
