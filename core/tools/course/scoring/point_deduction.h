// Defines what records, questions and grades share: the marker for an unanswered question, and the reason for a lost
// point.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace orrery::course {

// The argument of `answer` for a question that was skipped.
inline constexpr std::string_view kNoAnswer = "?";

struct LostPoint {
  std::string why;
  std::size_t step = 0;  // in the student's run; 0 = no step to show
};

}  // namespace orrery::course
