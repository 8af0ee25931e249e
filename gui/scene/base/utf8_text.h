// Counts and truncates UTF-8 text by character, never in the middle of one.
//   note: a combining accent counts as a character of its own.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "base/text.h"

namespace orrery::scene {

std::size_t letters(std::string_view text);
// The first `count` characters, or the whole text if it is shorter.
std::string_view first_letters(std::string_view text, std::size_t count);
// Truncates the text with an ellipsis if it is longer than `max_characters` characters.
std::string truncate_text(std::string_view text, std::size_t max_characters);
// The text before `sign`, or all of it if there is none.
std::string_view until(std::string_view text, std::string_view sign);
// The text after the last `sign`, or all of it if there is none.
std::string_view behind_last(std::string_view text, std::string_view sign);
// Splits text at spaces.
std::vector<std::string> split_words(std::string_view text);
// Whatever the letters' case.
bool holds(std::string_view text, std::string_view query);

}  // namespace orrery::scene
