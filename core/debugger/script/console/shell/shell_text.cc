#include "script/console/shell/shell_text.h"

#include "base/strings/ascii.h"
#include "script/language/text/scanner.h"

namespace orrery::script {

bool begins_word(std::string_view text, std::size_t at) {
  if (at == 0) return true;
  if (text[at - 1] != ' ' && text[at - 1] != '\t' && text[at - 1] != '\n') return false;
  std::size_t backslashes = 0;
  while (backslashes + 1 < at && text[at - backslashes - 2] == '\\') ++backslashes;
  return backslashes % 2 == 0;
}

bool begins_comment(std::string_view text, std::size_t at) {
  return text[at] == '#' && begins_word(text, at) &&
         (at + 1 == text.size() || !is_digit(text[at + 1]));
}

std::size_t behind_shell_token(std::string_view text, std::size_t at) {
  if (is_quote(text[at])) return closing_quote(text, at + 1, text[at]) + 1;
  if (text.substr(at, 2) != "$'") return at + (text[at] == '\\' ? 2U : 1U);
  for (at += 2; at < text.size() && text[at] != '\'';) at += text[at] == '\\' ? 2U : 1U;
  return at + 1;
}

bool goes_on(std::string_view line) {
  bool ends_in_operator = false;
  for (std::size_t at = 0; at < line.size();) {
    const std::string_view rest = line.substr(at);
    if (rest[0] == '#' && begins_word(line, at)) return false;
    if (rest[0] == '\\' && rest.find_first_not_of(" \t\r", 1) == rest.npos) return true;
    if (rest[0] != ' ' && rest[0] != '\t' && rest[0] != '\r')
      ends_in_operator = rest[0] == '|' || rest.starts_with("&&");
    at = rest.starts_with("&&") ? at + 2 : behind_shell_token(line, at);
    if (at > line.size()) return true;
  }
  return ends_in_operator;
}

std::string joined_lines(std::string_view lines) {
  std::string out;
  bool is_quoted = false;
  for (std::size_t at = 0; at < lines.size();) {
    const char c = lines[at];
    // Pasted text often has spaces after the backslash.
    const std::size_t next =
        c == '\\' ? lines.find_first_not_of(is_quoted ? "\r" : " \t\r", at + 1) : lines.npos;
    if (next < lines.size() && lines[next] == '\n') {
      at = next + 1;
      continue;
    }
    if (c == '"') is_quoted = !is_quoted;
    const bool is_single = c == '"' || (is_quoted && c != '\\');
    const std::size_t end = is_single ? at + 1 : behind_shell_token(lines, at);
    out += lines.substr(at, end - at);
    at = end;
  }
  return out;
}

std::size_t assigned_name(std::string_view word) {
  const std::size_t length = name_length(word);
  return length < word.size() && word[length] == '=' ? length : 0;
}

}  // namespace orrery::script
