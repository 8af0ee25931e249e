#include "lang/text/scanner.h"

#include <algorithm>
#include <cstdint>
#include <optional>

#include "base/text.h"
#include "base/utf8.h"
#include "lang/text/signs.h"

namespace orrery::lang {

namespace {

bool is_blank(char c) {
  return c == ' ' || c == '\t';
}

// So many digits of the text; none unless all of them are there.
std::optional<std::uint32_t> hex_number(std::string_view text, std::size_t at, std::size_t digits) {
  if (text.size() < at + digits) return std::nullopt;
  return number_in<std::uint32_t>(text.substr(at, digits), 16);
}

// "\u00a0" or "\U0001f600" as UTF-8, and `at` behind it; empty = none stands there.
std::string code_point(std::string_view text, std::size_t& at) {
  const std::string_view kind = text.substr(at, 2);
  const std::size_t digits = kind == "\\u" ? 4 : kind == "\\U" ? 8 : 0;
  const auto number = digits == 0 ? std::nullopt : hex_number(text, at + 2, digits);
  if (!number || *number > 0x10ffff) return {};
  std::string out;
  append_utf8(out, *number);
  if (first_rune(out).length == 0) return {};
  at += 2 + digits;
  return out;
}

}  // namespace

Scanner::Scanner(const SourceLine& line, std::size_t offset) : line_(line) {
  jump(offset);
}

void Scanner::jump(std::size_t offset) {
  offset_ = std::min(offset, line_.text.size());
  while (offset_ < line_.text.size() && is_blank(line_.text[offset_])) ++offset_;
}

// A comment can only begin where a word can: the next word decides, so looking at it is enough.
std::size_t Scanner::end() const {
  const std::string& text = line_.text;
  if (offset_ >= text.size() || text[offset_] != '#') return text.size();
  const bool first = text.find_first_not_of(" \t") == offset_;
  const bool alone = offset_ + 1 == text.size() || is_blank(text[offset_ + 1]);
  return first || alone ? offset_ : text.size();
}

std::string_view Scanner::peek() const {
  if (at_end()) return {};
  std::size_t stop = offset_;
  while (stop < line_.text.size() && !is_blank(line_.text[stop])) ++stop;
  return std::string_view(line_.text).substr(offset_, stop - offset_);
}

char Scanner::peek_char() const {
  return at_end() ? '\0' : line_.text[offset_];
}

std::string Scanner::rest() {
  std::string out = line_.text.substr(offset_);
  while (!out.empty() && is_blank(out.back())) out.pop_back();
  offset_ = line_.text.size();
  return out;
}

// requires: line_.text[at] is the backslash; leaves `at` behind the escape
Result<char> Scanner::escaped(std::size_t& at) const {
  constexpr std::string_view kLetters = "abfnrtv\\\"";
  constexpr std::string_view kBytes = "\a\b\f\n\r\t\v\\\"";
  const std::string& text = line_.text;
  const char kind = at + 1 < text.size() ? text[at + 1] : '\0';
  if (const std::size_t letter = kLetters.find(kind); letter != std::string_view::npos) {
    at += 2;
    return kBytes[letter];
  }
  if (const auto byte = kind == 'x' ? hex_number(text, at + 2, 2) : std::nullopt) {
    at += 4;
    return static_cast<char>(*byte);
  }
  return fail_at(line_.place(at), R"(expected \n, \t, \r, \\, \" or \xNN after a backslash)");
}

// requires: line_.text[at] is a quote; leaves `at` behind the closing one
Result<std::string> Scanner::quoted_part(std::size_t& at) const {
  const std::string& text = line_.text;
  const std::size_t start = at;
  const char quote = text[at++];
  std::string out;
  while (at < text.size() && text[at] != quote) {
    if (quote != '"' || text[at] != '\\') {
      out += text[at++];
    } else if (const std::string letter = code_point(text, at); !letter.empty()) {
      out += letter;
    } else {
      const auto c = escaped(at);
      if (!c) return fail(c.error());
      out += *c;
    }
  }
  if (at == text.size()) {
    return fail_at(line_.place(start), orrery::text("expected a closing {} for this one", quote));
  }
  ++at;
  return out;
}

Result<Word> Scanner::word() {
  Word word{.text = {}, .offset = offset_};
  std::size_t at = offset_;
  while (at < line_.text.size() && !is_blank(line_.text[at])) {
    if (line_.text[at] == '"' || line_.text[at] == '\'') {
      const auto part = quoted_part(at);
      if (!part) return fail(part.error());
      word.text += *part;
      word.quoted = true;
    } else {
      word.text += line_.text[at++];
    }
  }
  jump(at);
  return word;
}

}  // namespace orrery::lang
