#include "script/plain_code/source_tokens.h"

#include <algorithm>
#include <array>

#include "base/strings/split.h"

namespace orrery::plain_code {
namespace {

using TokenKind = SourceToken::Kind;

bool is_cpp_keyword(std::string_view word) {
  static const std::vector<std::string_view> keywords = split_fields(
      "auto bool break case catch char class const constexpr continue default do double else enum "
      "false for if inline int namespace nullptr return static static_cast struct switch template "
      "this throw true try unsigned using void while");
  return std::ranges::find(keywords, word) != keywords.end();
}

bool is_decimal_digit(char c) {
  return c >= '0' && c <= '9';
}

bool is_identifier_char(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || is_decimal_digit(c) || c == '_';
}

std::size_t quoted_length(std::string_view rest) {
  std::size_t end = 1;
  while (end < rest.size() && rest[end] != rest.front()) end += rest[end] == '\\' ? 2U : 1U;
  return end + 1;
}

std::string_view through(std::string_view rest, std::string_view closing) {
  return rest.substr(0, std::min(rest.find(closing), rest.size()) + closing.size());
}

std::size_t operator_length(std::string_view rest) {
  constexpr std::array<std::string_view, 8> kPairs{"&&", "||", "==", "!=", "<=", ">=", "::", "->"};
  return std::ranges::find(kPairs, rest.substr(0, 2)) == kPairs.end() ? 1 : 2;
}

// requires: `rest` starts with a character that is not a blank
SourceToken first_token(std::string_view rest) {
  if (rest.starts_with("//")) return {TokenKind::Comment, rest};
  if (rest.starts_with("/*")) return {TokenKind::Comment, through(rest, "*/")};
  if (rest.starts_with("R\"(")) return {TokenKind::Literal, through(rest, ")\"")};
  if (rest.front() == '"' || rest.front() == '\'') {
    return {TokenKind::Literal, rest.substr(0, quoted_length(rest))};
  }
  if (!is_identifier_char(rest.front())) {
    return {TokenKind::Punctuation, rest.substr(0, operator_length(rest))};
  }
  const bool is_number = is_decimal_digit(rest.front());
  const auto continues = [&](char c) { return is_identifier_char(c) || (is_number && c == '\''); };
  const auto length = std::ranges::find_if_not(rest, continues) - rest.begin();
  const std::string_view word = rest.substr(0, static_cast<std::size_t>(length));
  if (is_number) return {TokenKind::Literal, word};
  return {is_cpp_keyword(word) ? TokenKind::Keyword : TokenKind::Word, word};
}

}  // namespace

std::vector<SourceToken> tokens_of(std::string_view line) {
  std::vector<SourceToken> out;
  for (std::size_t at = line.find_first_not_of(' '); at != std::string_view::npos;) {
    out.push_back(first_token(line.substr(at)));
    at = line.find_first_not_of(' ', at + out.back().text.size());
  }
  return out;
}

}  // namespace orrery::plain_code
