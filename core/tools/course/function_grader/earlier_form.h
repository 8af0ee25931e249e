// Converts a student's file that a saved run or a class folder holds, if it began with the starter code of Orrery 0.4.4
// or before. The core's functions then passed along parameters for tracing and for bugs, and some were declared in
// headers of their own. A file that is submitted today is compiled as it is.
#pragma once

#include <string>
#include <string_view>

namespace orrery::course::function_grader {

// Removes those parameters and the arguments for them, and names today's headers. Where the code uses a parameter
// otherwise, the result includes earlier_names.h. A file of today's form is returned as it is.
std::string in_todays_form(std::string_view source);

inline bool has_earlier_form(std::string_view source) {
  return in_todays_form(source) != source;
}

}  // namespace orrery::course::function_grader
