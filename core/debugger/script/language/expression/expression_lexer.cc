#include "script/language/expression/expression_lexer.h"

#include <algorithm>
#include <string_view>

#include "base/strings/ascii.h"
#include "base/utf8.h"

namespace orrery::script {

namespace {

std::size_t leading_arrow_length(std::string_view rest) {
  if (rest.starts_with("<->")) return 3;
  return rest.starts_with("->") ? 2 : 0;
}

// Reads a name, or a link such as n1->n2 if an arrow and a second name follow without spaces.
Token name_at(std::string_view line, std::size_t at) {
  std::size_t end = at + name_length(line.substr(at));
  const std::size_t arrow = leading_arrow_length(line.substr(end));
  const std::size_t other = arrow == 0 ? 0 : name_length(line.substr(end + arrow));
  if (other > 0) end += arrow + other;
  const TokenKind kind = other > 0 ? TokenKind::Link : TokenKind::Name;
  return {.kind = kind, .text = std::string(line.substr(at, end - at)), .offset = at, .end = end};
}

Token number_at(std::string_view line, std::size_t at) {
  std::size_t end = at;
  while (end < line.size() && is_digit(line[end])) ++end;
  const std::size_t digits = end;
  end += name_length(line.substr(end));
  return {.kind = end > digits ? TokenKind::Duration : TokenKind::Number,
          .text = std::string(line.substr(at, end - at)),
          .offset = at,
          .end = end};
}

// Applies the scanner's quoting rules to a string that a bracket or comma may directly follow.
Token text_at(const SourceLine& line, std::size_t at) {
  const auto part = quoted_part(line, at);
  if (!part) return {.kind = TokenKind::Bad, .text = part.error().detail, .offset = at, .end = at};
  return {
      .kind = TokenKind::Text, .text = *part, .offset = at, .end = behind_quotes(line.text, at)};
}

struct Sign {
  char ascii = '\0';  // '\0' = the character has no ASCII form
  std::size_t end = 0;
};

// Chinese and Japanese input methods type punctuation in its full-width form.
Sign sign_at(std::string_view line, std::size_t at) {
  constexpr std::uint32_t kFullWidthOffset = 0xfee0;
  if (at >= line.size()) return {.end = at};
  const Rune rune = first_rune(line.substr(at));
  std::uint32_t code = rune.code;
  if (code >= 0xff01 && code <= 0xff5e) code -= kFullWidthOffset;
  if (code == 0x3002) code = '.';
  if (code == 0x3010) code = '[';
  if (code == 0x3011) code = ']';
  return {.ascii = code < 0x80 ? static_cast<char>(code) : '\0',
          .end = at + std::max<std::size_t>(rune.length, 1)};
}

Token symbol_at(std::string_view line, std::size_t at) {
  constexpr std::string_view kBeforeEquals = "=!<>";
  constexpr std::string_view kAlone = "<>+-()[],.:@{}";
  const Sign first = sign_at(line, at);
  const Sign second = sign_at(line, first.end);
  if (kBeforeEquals.contains(first.ascii) && second.ascii == '=') {
    return {.kind = TokenKind::Symbol, .text = {first.ascii, '='}, .offset = at, .end = second.end};
  }
  if (kAlone.contains(first.ascii)) {
    return {.kind = TokenKind::Symbol, .text = {first.ascii}, .offset = at, .end = first.end};
  }
  return {.kind = TokenKind::Bad, .text = {}, .offset = at, .end = first.end};
}

}  // namespace

Token next_token(const SourceLine& line, std::size_t offset) {
  const Scanner scanner(line, offset);
  const std::size_t at = scanner.offset();
  if (scanner.at_end()) return {.kind = TokenKind::End, .text = {}, .offset = at, .end = at};
  const char c = line.text[at];
  if (is_letter(c) || c == '_') return name_at(line.text, at);
  if (is_digit(c)) return number_at(line.text, at);
  if (is_quote(c)) return text_at(line, at);
  return symbol_at(line.text, at);
}

}  // namespace orrery::script
