#include "base/strings/wide_text.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <span>

#include "base/utf8.h"

namespace orrery {
namespace {

struct CodeRange {
  std::uint32_t first, last;
};

constexpr auto kZeroWidth = std::to_array<CodeRange>({{0x300, 0x36f},
                                                      {0xe31, 0xe31},
                                                      {0xe34, 0xe3a},
                                                      {0xe47, 0xe4e},
                                                      {0x200b, 0x200f},
                                                      {0xfe00, 0xfe0f}});
constexpr auto kDoubleWidth = std::to_array<CodeRange>({{0x1100, 0x115f},
                                                        {0x2e80, 0xa4cf},
                                                        {0xac00, 0xd7a3},
                                                        {0xf900, 0xfaff},
                                                        {0xff00, 0xff60},
                                                        {0x1f300, 0x1f64f},
                                                        {0x1f900, 0x1f9ff},
                                                        {0x20000, 0x3fffd}});
// Thai and Lao, then Chinese and Japanese.
constexpr auto kUnspaced = std::to_array<CodeRange>(
    {{0xe00, 0xeff}, {0x2e80, 0xa4cf}, {0xf900, 0xfaff}, {0xff00, 0xff60}, {0x20000, 0x3fffd}});

bool is_in_ranges(std::span<const CodeRange> ranges, std::uint32_t code) {
  return std::ranges::any_of(
      ranges, [&](const CodeRange& one) { return code >= one.first && code <= one.last; });
}

// An invalid byte counts as a character.
Rune take_rune(std::string_view& text) {
  Rune out = first_rune(text);
  out.length = std::max<std::size_t>(out.length, 1);
  text.remove_prefix(out.length);
  return out;
}

std::size_t columns_of_code(std::uint32_t code) {
  if (is_in_ranges(kZeroWidth, code)) return 0;
  return is_in_ranges(kDoubleWidth, code) ? 2 : 1;
}

// Closing punctuation stays on the line of its sentence.
bool may_break_before(std::uint32_t code) {
  constexpr std::u32string_view kClosingMarks =
      U"\u3001\u3002\u300b\u300d\u300f\u3011\uff01\uff09\uff0c\uff1a\uff1b\uff1f";
  return code == ' ' || (is_in_ranges(kUnspaced, code) && columns_of_code(code) > 0 &&
                         !kClosingMarks.contains(static_cast<char32_t>(code)));
}

}  // namespace

std::size_t terminal_columns(std::string_view text) {
  std::size_t out = 0;
  while (!text.empty()) out += columns_of_code(take_rune(text).code);
  return out;
}

std::size_t first_line_size(std::string_view text, std::size_t columns) {
  std::size_t last_break = 0;
  std::size_t used = 0;
  for (std::string_view rest = text; !rest.empty();) {
    const std::size_t at = text.size() - rest.size();
    const std::uint32_t code = take_rune(rest).code;
    if (may_break_before(code)) last_break = at;
    used += columns_of_code(code);
    if (used > columns && last_break > 0) return last_break;
  }
  return text.size();
}

std::size_t count_words(std::string_view text) {
  constexpr std::size_t kColumnsPerWord = 4;
  std::size_t words = 0;
  std::size_t unspaced = 0;
  for (bool was_in_word = false; !text.empty();) {
    const std::uint32_t code = take_rune(text).code;
    const bool is_unspaced = is_in_ranges(kUnspaced, code);
    const bool is_in_word = !is_unspaced && code != ' ' && (code < '\t' || code > '\r');
    if (is_unspaced) unspaced += columns_of_code(code);
    if (is_in_word && !was_in_word) ++words;
    was_in_word = is_in_word;
  }
  return words + (unspaced + kColumnsPerWord - 1) / kColumnsPerWord;
}

std::string half_width(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    const std::string_view here = text;
    const Rune rune = take_rune(text);
    if (rune.code >= 0xff01 && rune.code <= 0xff5e) {
      out += static_cast<char>(rune.code - 0xff01 + '!');
    } else if (rune.code == 0x3000 || rune.code == 0x3001) {
      out += rune.code == 0x3000 ? ' ' : ',';
    } else {
      out += here.substr(0, rune.length);
    }
  }
  return out;
}

}  // namespace orrery
