// Detects a submission that is just the unmodified starter code.
#pragma once

#include <string_view>

namespace orrery::course::function_grader {

// Ignores comments, whitespace and line endings.
bool is_untouched(std::string_view source, std::string_view handed_out);

}  // namespace orrery::course::function_grader
