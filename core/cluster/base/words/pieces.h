// Pieces of a text: its words, its lines, its numbers, what is left without blanks; and how far two words are apart.
//   used by: whoever reads lines that people or programs wrote    uses: nothing
#pragma once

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
// None = something else than digits of this base, no digit at all, or more than 64 bits.
std::optional<std::uint64_t> parse_unsigned(std::string_view digits, int base = 10);
// How many letters must be changed, added or left out to make one word of the other.
std::size_t letters_apart(std::string_view a, std::string_view b);

}  // namespace orrery
