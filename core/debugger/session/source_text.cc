#include "session/source_text.h"

#include <array>
#include <cstdint>
#include <utility>

#include "base/text.h"
#include "base/utf8.h"
#include "platform/files.h"
#include "script/language/text/document_kind.h"
#include "script/language/text/encoding.h"

namespace orrery::course {

namespace {

using namespace std::string_view_literals;

std::string from_utf32(std::string_view bytes, bool is_big_endian) {
  std::string out;
  for (std::size_t at = 0; at + 4 <= bytes.size(); at += 4) {
    std::uint32_t code = 0;
    for (std::size_t i = 0; i < 4; ++i)
      code = code << 8U | static_cast<std::uint8_t>(bytes[at + (is_big_endian ? i : 3 - i)]);
    append_utf8(out, code);
  }
  return out;
}

// Without a byte-order mark, the first character is ASCII in any C++ file.
std::string from_unicode(std::string_view bytes) {
  const bool is_long = bytes.size() >= 4;
  if (is_long && bytes.starts_with("\0\0"sv)) return from_utf32(bytes, true);
  if (is_long && bytes.substr(2, 2) == "\0\0"sv) return from_utf32(bytes, false);
  return script::utf8_text(bytes);
}

// In Shift-JIS, GBK and Big5, a character's second byte can be that of a backslash. The compiler would then continue a
// comment on the next line, or miss the end of a string.
std::string from_legacy_encoding(std::string_view bytes) {
  constexpr std::uint32_t kNoBreakSpace = 0xa0;
  constexpr std::uint32_t kLetters = 0x100;  // U+0180 to U+01FF are all letters
  std::string out;
  bool follows_high_byte = false;
  for (; !bytes.empty(); bytes.remove_prefix(1)) {
    const std::uint32_t byte = static_cast<std::uint8_t>(bytes.front());
    const bool is_escape = bytes.starts_with("\\n") || bytes.starts_with("\\t");
    const bool is_second_byte = follows_high_byte && byte == '\\' && !is_escape;
    follows_high_byte = byte >= 0x80;
    const bool is_replaced = is_second_byte || (follows_high_byte && byte != kNoBreakSpace);
    append_utf8(out, is_replaced ? kLetters + byte : byte);
  }
  return out;
}

// What other systems and text copied from a web page have in place of line feeds and spaces. Ctrl-Z ends a DOS file.
constexpr std::array<std::pair<std::string_view, std::string_view>, 9> kSpaceSpellings{
    {{"\r\r\n", "\n"},
     {"\r\n", "\n"},
     {"\r", "\n"},
     {"\x1a", ""},
     {"\u00a0", " "},
     {"\u202f", " "},
     {"\u3000", " "},
     {"\u200b", ""},
     {"\ufeff", ""}}};

std::string with_plain_spaces(std::string_view source) {
  std::string out;
  while (!source.empty()) {
    std::pair plain(source.substr(0, 1), source.substr(0, 1));
    for (const auto& one : kSpaceSpellings) {
      if (!source.starts_with(one.first)) continue;
      plain = one;
      break;
    }
    out += plain.second;
    source.remove_prefix(plain.first.size());
  }
  return out;
}

}  // namespace

std::string source_text(std::string_view bytes) {
  const std::string unicode = from_unicode(bytes);
  return with_plain_spaces(script::foreign_byte(unicode) ? from_legacy_encoding(unicode) : unicode);
}

Result<std::string> read_source(const std::string& file) {
  const auto bytes = platform::read_file(file);
  if (!bytes) return bytes;
  std::string source = source_text(*bytes);
  std::string_view kind = script::document_kind(*bytes);
  if (kind.empty() && source.find('\0') != std::string::npos) kind = "a binary file";
  if (kind.empty()) return source;
  return fail(Errc::InvalidArgument,
              text("{}: this is {}; save the C++ code as plain text", file, kind));
}

}  // namespace orrery::course
