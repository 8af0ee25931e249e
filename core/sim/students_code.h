// Says whose fault a failed assertion is. A student's code can be linked into a program in place of Orrery's own: in
// an exercise's checker, in the web app's module for that exercise, and in a project's working copy.
//   in: sim/timeline.cc
#pragma once

#include <string_view>

namespace orrery::sim {

// False, unless such a program defines this function again.
bool has_students_code();

// The beginning of a failed assertion's message.
inline std::string_view whose_error() {
  return has_students_code() ? "your code broke an assertion" : "internal error in Orrery";
}

}  // namespace orrery::sim
