#include "debugger/code_outline/cpp_tokens.h"

#include <string>

namespace orrery::code_outline {
namespace {

bool is_digit_byte(char c) {
  return c >= '0' && c <= '9';
}

std::size_t length_through(std::string_view rest, std::string_view closing, std::size_t from) {
  const std::size_t at = rest.find(closing, from);
  return at == std::string_view::npos ? rest.size() : at + closing.size();
}

// A backslash at the end continues a line.
std::size_t length_of_line(std::string_view rest) {
  std::size_t end = 0;
  for (; end < rest.size() && rest[end] != '\n'; ++end) {
    if (rest[end] != '\\') continue;
    if (rest.substr(end + 1).starts_with("\r\n")) ++end;
    if (rest.substr(end + 1).starts_with('\n')) ++end;
  }
  return end;
}

std::size_t length_of_quoted(std::string_view rest) {
  std::size_t end = 1;
  while (end < rest.size() && rest[end] != rest.front()) end += rest[end] == '\\' ? 2U : 1U;
  return end + 1;
}

// A comment that opens on its line may go on below.
std::size_t length_of_directive(std::string_view rest) {
  std::size_t end = length_of_line(rest);
  for (std::size_t at = 0; at < end;) {
    const std::size_t comment = length_of_comment(rest.substr(at));
    const std::size_t other = rest[at] == '"' ? length_of_quoted(rest.substr(at)) : 1;
    at += comment == 0 ? other : comment;
    if (comment != 0 && at > end) end = at + length_of_line(rest.substr(at));
  }
  return end;
}

bool is_between_tokens(char c) {
  return c == ' ' || c == '\\' || (c >= '\t' && c <= '\r');
}

std::size_t length_of_word(std::string_view rest) {
  const bool is_number = is_digit_byte(rest.front());
  std::size_t end = 1;
  while (end < rest.size() &&
         (is_word_byte(rest[end]) || (is_number && (rest[end] == '\'' || rest[end] == '.')))) {
    ++end;
  }
  const bool is_raw_string = end < rest.size() && rest[end] == '"' && rest[end - 1] == 'R';
  if (!is_raw_string) return end;
  const std::size_t open = rest.find('(', end);
  return length_through(rest, ")" + std::string(rest.substr(end + 1, open - end - 1)) + "\"", open);
}

// ">>" is two tokens, since it may close two lists of template arguments.
std::size_t length_of_operator(std::string_view rest) {
  if (rest.size() < 2) return 1;
  const char first = rest[0];
  const char second = rest[1];
  if (second != '=' && second != first && second != '>') return 1;
  for (const std::string_view three : {"<<=", ">>=", "<=>", "..."}) {
    if (rest.starts_with(three)) return 3;
  }
  std::string_view partners = "-";
  if (second == first) partners = "+-&|:<=";
  if (second == '=') partners = "+-*/%&|^<>=!";
  return !partners.contains(first) ? 1 : 2;
}

}  // namespace

bool is_word_byte(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || is_digit_byte(c) || c == '_' ||
         (c & 0x80) != 0;
}

std::size_t length_of_token(std::string_view rest) {
  if (rest.front() == '"' || rest.front() == '\'') return length_of_quoted(rest);
  return is_word_byte(rest.front()) ? length_of_word(rest) : length_of_operator(rest);
}

std::size_t length_of_comment(std::string_view rest) {
  if (rest.starts_with("//")) return length_of_line(rest);
  return rest.starts_with("/*") ? length_through(rest, "*/", 2) : 0;
}

CppTokens::CppTokens(std::string_view text) : text_(text) {
  unsigned line = 1;
  for (std::size_t at = text.starts_with("\xef\xbb\xbf") ? 3 : 0; at < text.size();) {
    const char first = text[at];
    if (is_between_tokens(first)) {
      if (first == '\n') ++line;
      ++at;
      continue;
    }
    const std::string_view rest = text.substr(at);
    std::size_t length = first == '/' ? length_of_comment(rest) : 0;
    if (first == '#' && (*this)[0] != "define") {
      length = length_of_directive(rest);
      directives_.push_back({rest.substr(0, length), line, size()});
    } else if (length == 0) {
      length = length_of_token(rest);
      tokens_.push_back({rest.substr(0, length), line, size() + 1});
    }
    for (const char c : rest.substr(0, length)) line += c == '\n' ? 1 : 0;
    at += length;
  }
  pair_brackets();
}

void CppTokens::pair_brackets() {
  // The parsers call themselves for each level.
  constexpr std::size_t kMaxDepth = 100;
  std::vector<std::size_t> open;
  for (std::size_t at = 0; at < size() && is_balanced_; ++at) {
    const char first = tokens_[at].text.front();
    if (first == '(' || first == '[' || first == '{') open.push_back(at);
    is_balanced_ = open.size() <= kMaxDepth;
    if (first != ')' && first != ']' && first != '}') continue;
    const char opener = first == ')' ? '(' : static_cast<char>(first - 2);
    is_balanced_ = !open.empty() && tokens_[open.back()].text.front() == opener;
    if (!is_balanced_) break;
    tokens_[open.back()].next = at + 1;
    open.pop_back();
  }
  is_balanced_ = is_balanced_ && open.empty();
}

bool CppTokens::is_any(std::size_t at, std::initializer_list<std::string_view> texts) const {
  if (at >= size()) return false;
  const std::string_view own = tokens_[at].text;
  for (const std::string_view text : texts) {
    if (text.front() == own.front() && text == own) return true;
  }
  return false;
}

bool CppTokens::is_word(std::size_t at) const {
  if (at >= size()) return false;
  const std::string_view text = tokens_[at].text;
  return is_word_byte(text.front()) && !is_digit_byte(text.front()) && text.back() != '"';
}

std::size_t CppTokens::begin_of(std::size_t at) const {
  return static_cast<std::size_t>(tokens_[at].text.data() - text_.data());
}

std::size_t CppTokens::after_angles(std::size_t at) const {
  int depth = 0;
  for (; at < size() && !is_any(at, {";", "{", "}", ")", "]"}); at = after(at)) {
    if (is_any(at, {"<"})) ++depth;
    if (is_any(at, {">"}) && --depth == 0) return at + 1;
  }
  return 0;
}

std::size_t CppTokens::find(std::size_t begin, std::size_t end,
                            std::initializer_list<std::string_view> texts) const {
  while (begin < end && !is_any(begin, texts)) begin = after(begin);
  return begin < end ? begin : end;
}

unsigned CppTokens::directive_line(std::size_t first, std::size_t last) const {
  for (const Directive& one : directives_) {
    if (first < one.next_token && one.next_token <= last) return one.line;
  }
  return 0;
}

}  // namespace orrery::code_outline
