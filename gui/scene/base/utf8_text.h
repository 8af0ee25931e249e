// Counts and truncates UTF-8 text by character, never in the middle of one.
//   note: a combining accent counts as a character of its own.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "base/text.h"

namespace orrery::scene {

std::size_t letters(std::string_view words);
// The first so many, or all.
std::string_view first_letters(std::string_view words, std::size_t count);
// All if there are so few, else the first ones with three dots at the end.
std::string cut_words(std::string_view words, std::size_t most);
// What stands before the sign, or all.
std::string_view until(std::string_view words, std::string_view sign);
// What stands behind the last one, or all.
std::string_view behind_last(std::string_view words, std::string_view sign);
// What stands between blanks.
std::vector<std::string> single_words(std::string_view words);
// Whatever the letters' case.
bool holds(std::string_view words, std::string_view wanted);

}  // namespace orrery::scene
