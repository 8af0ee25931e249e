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

// Removes whitespace, including newlines, from both ends.
std::string_view trimmed(std::string_view text);
// Splits at the given separators, omitting empty parts.
std::vector<std::string_view> split_fields(std::string_view text,
                                           std::string_view between = " \t\r\n");
// Splits into lines without their newlines. A final newline does not start another line.
std::vector<std::string_view> lines_in(std::string_view text);
// Returns the edit (Levenshtein) distance between two words.
std::size_t letters_apart(std::string_view a, std::string_view b);

// Returns nothing unless the whole word is a number within range.
template <class Number = std::uint64_t>
std::optional<Number> whole_number(std::string_view word, int base = 10) {
  Number out = 0;
  const char* const end = word.data() + word.size();
  const auto read = std::from_chars(word.data(), end, out, base);
  return read.ec == std::errc() && read.ptr == end ? std::optional(out) : std::nullopt;
}

// Parses a leading number and ignores the rest. Returns 0 if there is none or it is out of range.
template <class Number = std::uint64_t>
Number leading_number(std::string_view text) {
  Number out = 0;
  std::from_chars(text.data(), text.data() + text.size(), out);
  return out;
}

}  // namespace orrery
