// Point: what records, questions and grades say alike: that nothing was answered, and why a point is lost.
//   used by: record.h, grade.h, question_scores.h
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
