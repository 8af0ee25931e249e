// Quotes text for the commands that Orrery prints for the user to paste into a shell.
#pragma once

#include <string>
#include <string_view>

namespace orrery {

// Returns a word that a POSIX shell reads as exactly `word`. It is unquoted where that is safe.
std::string shell_word(std::string_view word);

}  // namespace orrery
