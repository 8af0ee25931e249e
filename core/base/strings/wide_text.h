// Measures, breaks and folds text that may be Chinese, Japanese or Korean. Such characters take two columns, and the
// first two languages have no spaces between words.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace orrery {

// The width of a text in a terminal.
std::size_t terminal_columns(std::string_view text);
// The length in bytes of the first line, if the text is wrapped at this width. Only a word that is too long exceeds it.
std::size_t first_line_size(std::string_view text, std::size_t columns);
// In a language without spaces, four columns count as a word.
std::size_t count_words(std::string_view text);
// Replaces the full-width forms that an input method writes for ASCII, its space and its comma.
std::string half_width(std::string_view text);

}  // namespace orrery
