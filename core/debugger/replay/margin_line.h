// Finds the amounts in a fault's line, such as the two in `disk n1 slow 700ms for 3s`, and writes it with another.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace orrery::explain {

enum class FaultQuantity : std::uint8_t {
  Period,     // in milliseconds
  Delay,      // in milliseconds
  Rate,       // in percent
  FastClock,  // in percent above the normal speed
  SlowClock,  // and below it
};

// A line with a gap for one amount.
struct VariedLine {
  FaultQuantity quantity = FaultQuantity::Period;
  std::int64_t amount = 0;  // in the run
  std::string before = {};
  std::string after = {};

  // What fills the gap: "3400ms", "15"
  std::string spelling_of(std::int64_t other) const;
  std::string with(std::int64_t other) const { return before + spelling_of(other) + after; }

  friend bool operator==(const VariedLine&, const VariedLine&) = default;
};

// In the line's order.
std::vector<VariedLine> amounts_in(std::string_view line);
// For a fault that has no period of its own.
VariedLine with_period(std::string_view line, std::int64_t milliseconds);

}  // namespace orrery::explain
