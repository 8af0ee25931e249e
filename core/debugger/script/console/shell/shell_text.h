// Finds the boundaries of words, quotes and comments in a line of shell syntax.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace orrery::script {

// Whether the offset follows white space that is not escaped, or is the first.
bool begins_word(std::string_view text, std::size_t at);
// "#2" is not a comment, because it selects a message in the command language.
bool begins_comment(std::string_view text, std::size_t at);
// The offset after the quoted text, the escape or the single character at `at`. It exceeds the size of a text that ends
// too early.
std::size_t behind_shell_token(std::string_view text, std::size_t at);
// Whether the line continues, because of an open quote or a trailing "\", "|" or "&&".
bool goes_on(std::string_view line);
// Joins continued lines by removing each trailing "\" and its line break, except in single quotes.
std::string joined_lines(std::string_view lines);
// The length of NAME in "NAME=value", or 0 if the word is not an assignment.
std::size_t assigned_name(std::string_view word);

}  // namespace orrery::script
