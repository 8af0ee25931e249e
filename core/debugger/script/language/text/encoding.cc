#include "script/language/text/encoding.h"

#include <algorithm>
#include <cstdint>

#include "base/utf8.h"

namespace orrery::script {

namespace {

constexpr std::string_view kUtf8Mark = "\xef\xbb\xbf";
constexpr std::string_view kLittleMark = "\xff\xfe";
constexpr std::string_view kBigMark = "\xfe\xff";

std::uint8_t byte(char c) {
  return static_cast<std::uint8_t>(c);
}

bool is_high_half(std::uint32_t unit) {
  return unit >= 0xd800 && unit < 0xdc00;
}

bool is_low_half(std::uint32_t unit) {
  return unit >= 0xdc00 && unit < 0xe000;
}

// An unpaired surrogate becomes invalid UTF-8, so that it is reported.
std::string from_utf16(std::string_view bytes, bool is_big) {
  const auto unit = [&](std::size_t at) -> std::uint32_t {
    const std::uint32_t first = byte(bytes[at]);
    const std::uint32_t second = byte(bytes[at + 1]);
    return is_big ? first << 8U | second : second << 8U | first;
  };
  std::string out;
  for (std::size_t at = 0; at + 1 < bytes.size(); at += 2) {
    std::uint32_t letter = unit(at);
    const bool is_pair = is_high_half(letter) && at + 3 < bytes.size() && is_low_half(unit(at + 2));
    if (is_pair) {
      letter = 0x10000U + ((letter - 0xd800U) << 10U) + (unit(at + 2) - 0xdc00U);
      at += 2;
    }
    append_utf8(out, letter);
  }
  if (bytes.size() % 2 == 1) out += bytes.back();
  return out;
}

std::string without_mark(std::string_view bytes) {
  if (bytes.starts_with(kUtf8Mark)) return std::string(bytes.substr(kUtf8Mark.size()));
  if (bytes.starts_with(kLittleMark)) return from_utf16(bytes.substr(2), false);
  if (bytes.starts_with(kBigMark)) return from_utf16(bytes.substr(2), true);
  return std::string(bytes);
}

}  // namespace

std::string utf8_text(std::string_view bytes) {
  std::string out = without_mark(bytes);
  while (out.starts_with(kUtf8Mark)) out.erase(0, kUtf8Mark.size());
  if (!out.contains('\n')) std::ranges::replace(out, '\r', '\n');
  return out;
}

std::optional<std::size_t> foreign_byte(std::string_view text) {
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t size = first_rune(text.substr(at)).length;
    if (size == 0 || text[at] == '\0') return at;
    at += size;
  }
  return std::nullopt;
}

}  // namespace orrery::script
