// Converts the words that the command language no longer has, such as `--quirk`. The loaders of saved runs and lab
// records need that, because both store commands as they were typed. The parser uses it to name today's word.
#pragma once

#include <string>
#include <string_view>

namespace orrery::script {

// A line is changed only if it does not parse, and only in the words that make it parse. Keys, values and names
// therefore stay as they are, and so does the number of lines.
std::string in_current_spelling(std::string_view lines);

}  // namespace orrery::script
