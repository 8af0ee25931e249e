#include "base/text.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>

#include "base/utf8.h"

namespace orrery {

std::string text_detail::formatted(fmt::string_view format,
                                   std::initializer_list<FormatArgument> arguments) {
  return fmt::vformat(format,
                      fmt::format_args(arguments.begin(), static_cast<int>(arguments.size())));
}

namespace {

// Spaces other than ' ', controls, format and private characters.
bool is_invisible(std::uint32_t code) {
  struct Span {
    std::uint32_t first, last;
  };
  constexpr std::array kSpans{
      Span{0x00, 0x1f},     Span{0x7f, 0xa0},     Span{0xad, 0xad},       Span{0x61c, 0x61c},
      Span{0x1680, 0x1680}, Span{0x180e, 0x180e}, Span{0x2000, 0x200f},   Span{0x2028, 0x202f},
      Span{0x205f, 0x206f}, Span{0x3000, 0x3000}, Span{0xe000, 0xf8ff},   Span{0xfeff, 0xfeff},
      Span{0xfff0, 0xfffb}, Span{0xfffe, 0xffff}, Span{0xe0000, 0xe0fff}, Span{0xf0000, 0x10ffff}};
  for (const Span& span : kSpans) {
    if (code >= span.first && code <= span.last) return true;
  }
  return false;
}

// Returns the letter of the character's backslash escape, or 0 if it has none.
char escape_letter(std::uint32_t code) {
  constexpr std::string_view kCodes = "\a\b\f\n\r\t\v\"\\";
  constexpr std::string_view kLetters = "abfnrtv\"\\";
  const auto at = code < 0x80 ? kCodes.find(static_cast<char>(code)) : kCodes.npos;
  return at == kCodes.npos ? '\0' : kLetters[at];
}

}  // namespace

std::string Quoted::operator()(std::string_view bytes) const {
  std::string out = "\"";
  while (!bytes.empty()) {
    const Rune rune = first_rune(bytes);
    const std::size_t length = rune.length == 0 ? 1 : rune.length;
    if (const char letter = rune.length == 0 ? '\0' : escape_letter(rune.code); letter != '\0') {
      out += '\\';
      out += letter;
    } else if (rune.length == 0 || (rune.code < 0x80 && is_invisible(rune.code))) {
      out += text("\\x{:02x}", static_cast<std::uint8_t>(bytes[0]));
    } else if (is_invisible(rune.code)) {
      out += rune.code < 0x10000 ? text("\\u{:04x}", rune.code) : text("\\U{:08x}", rune.code);
    } else {
      out += bytes.substr(0, length);
    }
    bytes.remove_prefix(length);
  }
  return out + '"';
}

std::string hex(std::string_view bytes) {
  std::string out;
  out.reserve(bytes.size() * 2);
  for (const char c : bytes) out += text("{:02x}", static_cast<std::uint8_t>(c));
  return out;
}

std::string base64(std::string_view bytes) {
  std::string out;
  for (std::size_t i = 0; i < bytes.size(); i += 3) {
    const std::size_t have = bytes.size() - i < 3 ? bytes.size() - i : 3;
    std::uint32_t group = 0;
    for (std::size_t k = 0; k < 3; ++k) {
      group = (group << 8) | (k < have ? static_cast<std::uint8_t>(bytes[i + k]) : 0U);
    }
    for (std::size_t k = 0; k < 4; ++k) {
      out += k <= have ? kBase64Letters[(group >> (18 - 6 * k)) & 63U] : '=';
    }
  }
  return out;
}

std::vector<std::string> split_list(std::string_view list) {
  std::vector<std::string> out;
  for (std::size_t at = 0; at < list.size();) {
    const std::size_t comma = std::min(list.find(',', at), list.size());
    if (comma > at) out.emplace_back(list.substr(at, comma - at));
    at = comma + 1;
  }
  return out;
}

std::string joined(const std::vector<std::string>& parts, std::string_view between) {
  std::string out;
  for (std::size_t i = 0; i < parts.size(); ++i) {
    if (i > 0) out += between;
    out += parts[i];
  }
  return out;
}

std::optional<std::string> from_base64(std::string_view text) {
  return text.size() % 4 == 0 ? from_loose_base64(text) : std::nullopt;
}

std::optional<std::string> from_loose_base64(std::string_view text) {
  while (!text.empty() && text.back() == '=') text.remove_suffix(1);
  std::string out;
  std::uint32_t group = 0;
  unsigned bits = 0;
  for (const char c : text) {
    const std::size_t at = kBase64Letters.find(c);
    if (at == std::string_view::npos) return std::nullopt;
    group = (group << 6U) | static_cast<std::uint32_t>(at);
    bits += 6;
    if (bits < 8) continue;
    bits -= 8;
    out += static_cast<char>((group >> bits) & 0xffU);
  }
  return out;
}

}  // namespace orrery
