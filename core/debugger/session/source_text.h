// Converts a student's C++ file to UTF-8 with line feeds, so that its points do not depend on the editor that saved it.
//   invariant: converting the result again does not change it.
#pragma once

#include <string>
#include <string_view>

#include "base/result.h"

namespace orrery::course {

// Accepts UTF-8, UTF-16, UTF-32 and every encoding that extends ASCII. Nothing says which of the latter a file has, so
// their non-ASCII characters become other letters, which the compiler accepts in comments, strings and names.
std::string source_text(std::string_view bytes);

// The same for a file. Errors: it cannot be read, or is not plain text, such as a word processor's document.
Result<std::string> read_source(const std::string& file);

}  // namespace orrery::course
