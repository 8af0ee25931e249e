// Defines what records, questions and grades share: the marker for an unanswered question, and the reason for a lost
// point.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace orrery::lab {

// Stands behind `answer` where a question was left open.
inline constexpr std::string_view kNoAnswer = "?";

struct LostPoint {
  std::string why;
  std::size_t step = 0;  // of the student's run; 0 = there is nothing to look at
};

}  // namespace orrery::lab
