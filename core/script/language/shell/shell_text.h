// Finds the boundaries of quotes and comments in a line of shell syntax.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace orrery::script {

// Whether the line continues, because of an open quote or a trailing "\", "|" or "&&".
bool goes_on(std::string_view line);
// Joins continued lines by removing each trailing "\" and its line break.
std::string joined_lines(std::string_view lines);
// The length of NAME in "NAME=value", or 0 if the word is not an assignment.
std::size_t assigned_name(std::string_view word);
// Escapes the value for use in a word of the command language, inside "..." or unquoted.
std::string in_quotes(std::string_view value);
std::string without_quotes(std::string_view value);
// Escapes the value for a line that has yet to be parsed as shell syntax.
std::string for_shell(std::string_view value, bool in_quotes);

}  // namespace orrery::script
