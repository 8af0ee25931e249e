// Provides string helpers that split text into words and lines, parse numbers, trim whitespace and compute the edit
// distance between two words.
#pragma once

#include <charconv>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

namespace orrery {

// Without the blanks at both ends, newlines among them.
std::string_view trimmed(std::string_view text);
// What stands between these signs, none of it empty.
std::vector<std::string_view> words_in(std::string_view text, std::string_view between = " \t\r\n");
// Without their newlines. Behind the last newline there is no further line.
std::vector<std::string_view> lines_in(std::string_view text);
// How many letters must be changed, added or left out to make one word of the other.
std::size_t letters_apart(std::string_view a, std::string_view b);

// None = there is more in the word than a number, or one that is too large.
template <class Number = std::uint64_t>
std::optional<Number> whole_number(std::string_view word, int base = 10) {
  Number out = 0;
  const char* const end = word.data() + word.size();
  const auto read = std::from_chars(word.data(), end, out, base);
  return read.ec == std::errc() && read.ptr == end ? std::optional(out) : std::nullopt;
}

// Whatever follows it; 0 = there is none, or one that is too large.
template <class Number = std::uint64_t>
Number leading_number(std::string_view text) {
  Number out = 0;
  std::from_chars(text.data(), text.data() + text.size(), out);
  return out;
}

}  // namespace orrery
