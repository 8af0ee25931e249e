#include "script/language/text/scanner.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>

#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "base/utf8.h"
#include "script/language/text/encoding.h"

namespace orrery::script {

namespace {

bool is_blank(char c) {
  return c == ' ' || c == '\t';
}

// Parses a fixed number of hex digits, or returns nothing if any is missing.
std::optional<std::uint32_t> hex_number(std::string_view text, std::size_t at, std::size_t digits) {
  if (text.size() < at + digits) return std::nullopt;
  return whole_number<std::uint32_t>(text.substr(at, digits), 16);
}

std::size_t escape_digit_count(std::string_view kind) {
  if (kind == "\\u") return 4;
  if (kind == "\\U") return 8;
  return 0;
}

// Decodes "\u00a0" or "\U0001f600" to UTF-8 and advances `at`. Empty if there is no such escape.
std::string code_point(std::string_view text, std::size_t& at) {
  const std::string_view kind = text.substr(at, 2);
  const std::size_t digits = escape_digit_count(kind);
  const auto number = digits == 0 ? std::nullopt : hex_number(text, at + 2, digits);
  if (!number || *number > 0x10ffff) return {};
  std::string out;
  append_utf8(out, *number);
  if (first_rune(out).length == 0) return {};
  at += 2 + digits;
  return out;
}

// Advances `at` past the escape.
// requires: line.text[at] is the backslash
Result<char> escaped_byte(const SourceLine& line, std::size_t& at) {
  constexpr std::string_view kLetters = "abfnrtv\\\"";
  constexpr std::string_view kBytes = "\a\b\f\n\r\t\v\\\"";
  const std::string& text = line.text;
  const char kind = at + 1 < text.size() ? text[at + 1] : '\0';
  if (const std::size_t letter = kLetters.find(kind); letter != std::string_view::npos) {
    at += 2;
    return kBytes[letter];
  }
  if (const auto byte = kind == 'x' ? hex_number(text, at + 2, 2) : std::nullopt) {
    at += 4;
    return static_cast<char>(*byte);
  }
  return fail_at(line.place(at), R"(expected \n, \t, \r, \\, \" or \xNN after a backslash)");
}

}  // namespace

Scanner::Scanner(const SourceLine& line, std::size_t offset) : line_(line) {
  jump(offset);
}

void Scanner::jump(std::size_t offset) {
  offset_ = std::min(offset, line_.text.size());
  while (offset_ < line_.text.size() && is_blank(line_.text[offset_])) ++offset_;
}

// A comment can start only where a word can, so it is enough to look at the next word.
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

std::string Scanner::found() const {
  return at_end() ? "the end of the line" : excerpt(peek());
}

std::string_view Scanner::skip() {
  const std::string_view word = peek();
  jump(offset_ + word.size());
  return word;
}

bool Scanner::take(std::string_view word) {
  const bool is_next = peek() == word;
  if (is_next) skip();
  return is_next;
}

std::string Scanner::rest() {
  std::string out = line_.text.substr(offset_);
  while (!out.empty() && is_blank(out.back())) out.pop_back();
  offset_ = line_.text.size();
  return out;
}

Result<Word> Scanner::word() {
  Word word{.text = {}, .offset = offset_};
  std::size_t at = offset_;
  while (at < line_.text.size() && !is_blank(line_.text[at])) {
    if (is_quote(line_.text[at])) {
      const auto part = quoted_part(line_, at);
      if (!part) return fail(part.error());
      word.text += *part;
      word.quoted = true;
      at = behind_quotes(line_.text, at);
    } else {
      word.text += line_.text[at++];
    }
  }
  word.end = at;
  jump(at);
  return word;
}

Result<std::vector<Word>> all_tokens(const SourceLine& line) {
  std::vector<Word> out;
  for (Scanner scanner(line); !scanner.at_end();) {
    auto word = scanner.word();
    if (!word) return fail(word.error());
    out.push_back(std::move(*word));
  }
  return out;
}

std::string word_text(std::string_view raw) {
  constexpr std::array<std::string_view, 6> kDividers{"if", "then", "else", "and", "output", "&"};
  bool plain = !raw.empty() && raw.front() != '-' && raw.front() != '#' && !foreign_byte(raw);
  for (const char c : raw) {
    const bool special = c == ' ' || c == '"' || c == '\'' || c == '\\' || c == ';' || c == '\x7f';
    plain = plain && !special && static_cast<unsigned char>(c) > ' ';
  }
  for (const std::string_view divider : kDividers) plain = plain && raw != divider;
  return plain ? std::string(raw) : quoted(raw);
}

std::size_t closing_quote(std::string_view text, std::size_t from, char quote) {
  std::size_t at = from;
  while (at < text.size() && text[at] != quote) at += quote == '"' && text[at] == '\\' ? 2U : 1U;
  return std::min(at, text.size());
}

std::size_t behind_quotes(std::string_view text, std::size_t at) {
  return std::min(closing_quote(text, at + 1, text[at]) + 1, text.size());
}

Result<std::string> quoted_part(const SourceLine& line, std::size_t at) {
  const std::string& text = line.text;
  const std::size_t start = at;
  const char quote = text[at++];
  std::string out;
  while (at < text.size() && text[at] != quote) {
    if (quote != '"' || text[at] != '\\') {
      out += text[at++];
    } else if (const std::string letter = code_point(text, at); !letter.empty()) {
      out += letter;
    } else {
      const auto c = escaped_byte(line, at);
      if (!c) return fail(c.error());
      out += *c;
    }
  }
  if (at == text.size()) {
    return fail_at(line.place(start), orrery::text("this opening quote has no closing {}", quote));
  }
  return out;
}

}  // namespace orrery::script
