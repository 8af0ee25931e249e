// Adapts a student's file that began with the starter code of Orrery 0.4.4 or before. The core's functions then passed
// along parameters for tracing and for bugs, and some were declared in headers of their own.
#pragma once

#include <string>
#include <string_view>

namespace orrery::course::function_grader {

// Removes those parameters and the arguments for them, and names today's headers. No line moves, and a file of today's
// form is returned as it is.
std::string in_todays_form(std::string_view source);

}  // namespace orrery::course::function_grader
