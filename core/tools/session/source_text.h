// Converts a student's C++ file to UTF-8 with line feeds, so that its points do not depend on the editor that saved it.
//   invariant: converting the result again does not change it.
#pragma once

#include <string>
#include <string_view>

#include "base/result.h"

namespace orrery::course {

// A byte that is not UTF-8 becomes U+FFFD. Such bytes stand in comments and strings, where their meaning does not
// matter.
std::string source_text(std::string_view bytes);

// The same for a file. Errors: it cannot be read, or is not plain text, such as a word processor's document.
Result<std::string> read_source(const std::string& file);

}  // namespace orrery::course
