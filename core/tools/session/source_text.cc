#include "session/source_text.h"

#include <array>
#include <utility>

#include "base/json_string.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "platform/files.h"
#include "script/language/text/document_kind.h"
#include "script/language/text/encoding.h"

namespace orrery::course {

namespace {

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

std::string with_plain_blanks(std::string_view source) {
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
  return with_plain_blanks(valid_utf8(script::utf8_text(bytes)));
}

Result<std::string> read_source(const std::string& file) {
  const auto bytes = platform::read_file(file);
  if (!bytes) return bytes;
  std::string source = source_text(*bytes);
  if (const std::string_view kind = script::document_kind(*bytes); !kind.empty()) {
    return fail(Errc::InvalidArgument,
                text("{}: this is {}; save the C++ code as plain text", file, kind));
  }
  if (source.contains('\0')) {
    return fail(Errc::InvalidArgument,
                text("{}: this is a binary file, or text that is not UTF-8; save the C++ code as "
                     "UTF-8",
                     file));
  }
  // In Shift-JIS, GBK and Big5, a character's second byte can be that of a backslash. At the end of a comment, it would
  // hide the next line from the compiler, and change the grade without a word.
  if (const std::size_t at = source.find("\ufffd\\\n"); at != std::string::npos) {
    return fail(Errc::InvalidArgument,
                text("{}:{}: this line is not UTF-8, and its last byte would make the compiler "
                     "skip the next line; save the file as UTF-8",
                     file, lines_in(std::string_view(source).substr(0, at + 1)).size()));
  }
  return source;
}

}  // namespace orrery::course
