// Decodes one UTF-8 character (a Rune) from the front of a byte string, or appends one to it.
//   from: RFC 3629: the shortest form, no surrogates, nothing beyond U+10FFFF
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace orrery {

struct Rune {
  std::uint32_t code = 0;
  std::size_t length = 0;  // in bytes; 0 = invalid UTF-8
};

// The length of the multibyte sequence that begins with `head`.
constexpr std::size_t multibyte_length(std::uint32_t head) {
  if (head >= 0xf0) return 4;
  if (head >= 0xe0) return 3;
  return 2;
}

// The character at the front. requires: not empty
inline Rune first_rune(std::string_view bytes) {
  const auto byte = [&](std::size_t i) {
    return std::uint32_t{static_cast<std::uint8_t>(bytes[i])};
  };
  const std::uint32_t head = byte(0);
  if (head < 0x80) return {head, 1};
  const std::size_t length = multibyte_length(head);
  if (head < 0xc2 || head > 0xf4 || bytes.size() < length) return {};
  std::uint32_t code = head & (0x7fU >> length);
  for (std::size_t i = 1; i < length; ++i) {
    if ((byte(i) & 0xc0U) != 0x80) return {};
    code = (code << 6) | (byte(i) & 0x3fU);
  }
  constexpr std::array<std::uint32_t, 5> kLeast{0, 0, 0x80, 0x800, 0x10000};
  const bool surrogate = code >= 0xd800 && code <= 0xdfff;
  if (code < kLeast[length] || surrogate || code > 0x10ffff) return {};
  return {code, length};
}

// A lone surrogate is encoded as invalid UTF-8, so that it is detected later.
// requires: at most 21 bits
inline void append_utf8(std::string& out, std::uint32_t code) {
  const auto tail = [&](unsigned shift) {
    out += static_cast<char>(0x80U | ((code >> shift) & 0x3fU));
  };
  if (code < 0x80) {
    out += static_cast<char>(code);
    return;
  }
  if (code < 0x800) {
    out += static_cast<char>(0xc0U | (code >> 6U));
  } else if (code < 0x10000) {
    out += static_cast<char>(0xe0U | (code >> 12U));
    tail(6);
  } else {
    out += static_cast<char>(0xf0U | (code >> 18U));
    tail(12);
    tail(6);
  }
  tail(0);
}

}  // namespace orrery
