#include "script/language/shell/shell_text.h"

#include "script/language/text/ascii.h"
#include "script/language/text/scanner.h"

namespace orrery::script {

namespace {

bool is_space(char c) {
  return c == ' ' || c == '\t' || c == '\n';
}

bool begins_word(std::string_view text, std::size_t at) {
  return at == 0 || is_space(text[at - 1]);
}

}  // namespace

bool goes_on(std::string_view line) {
  for (std::size_t at = 0; at < line.size();) {
    if (line[at] == '#' && begins_word(line, at)) return false;
    if (is_quote(line[at])) {
      at = closing_quote(line, at + 1, line[at]) + 1;
      if (at > line.size()) return true;
    } else if (line[at] == '\\') {
      if (line.find_first_not_of(" \t\r", at + 1) == std::string_view::npos) return true;
      at += 2;
    } else {
      ++at;
    }
  }
  line = line.substr(0, line.find_last_not_of(" \t\r") + 1);
  const bool is_escaped = line.ends_with("\\|");
  return (line.ends_with('|') && !is_escaped) || line.ends_with("&&");
}

std::string joined_lines(std::string_view lines) {
  std::string out;
  for (std::size_t at = 0; at < lines.size(); ++at) {
    const std::size_t next = lines[at] == '\\' ? lines.find_first_not_of(" \t\r", at + 1) : 0;
    if (lines[at] == '\\' && next < lines.size() && lines[next] == '\n') {
      at = next;
    } else {
      out += lines[at];
    }
  }
  return out;
}

std::size_t assigned_name(std::string_view word) {
  const std::size_t length = name_length(word);
  return length < word.size() && word[length] == '=' ? length : 0;
}

std::string for_shell(std::string_view value, bool in_quotes) {
  const std::string_view special = in_quotes ? "\"\\$`" : "\"'\\$`&;()|<>*#";
  std::string out;
  for (const char c : value) {
    if (special.find(c) != std::string_view::npos) out += '\\';
    out += c == '\n' && !in_quotes ? ' ' : c;
  }
  return out;
}

std::string in_quotes(std::string_view value) {
  std::string out;
  for (const char c : value) {
    if (c == '"' || c == '\\') out += '\\';
    out += c;
  }
  return out;
}

std::string without_quotes(std::string_view value) {
  std::string out;
  for (const char c : value) {
    if (c == '"') {
      out += "'\"'";
    } else if (c == '\'') {
      out += "\"'\"";
    } else {
      out += c;
    }
  }
  return out;
}

}  // namespace orrery::script
