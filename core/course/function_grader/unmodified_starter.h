// Detects a submission that is just the unmodified starter code.
#pragma once

#include <string_view>

namespace orrery::lab::code {

// Comments, blanks and line ends say nothing.
bool is_untouched(std::string_view source, std::string_view handed_out);

}  // namespace orrery::lab::code
