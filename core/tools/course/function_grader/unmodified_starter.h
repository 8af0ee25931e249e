// Detects a submission that is just the unmodified starter code.
#pragma once

#include <string_view>

namespace orrery::course::function_grader {

// Ignores comments, whitespace and line endings.
bool is_untouched(std::string_view source, std::string_view handed_out);

// Whether it is, in the same sense, a starter file of Orrery 0.4.4 whose code has changed since.
bool is_earlier_starter(std::string_view source);

}  // namespace orrery::course::function_grader
