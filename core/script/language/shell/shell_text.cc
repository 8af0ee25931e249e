#include "script/language/shell/shell_text.h"

#include "script/language/text/ascii.h"
#include "script/language/text/scanner.h"

namespace orrery::lang {

namespace {

// Errors beyond this column are reported without one.
constexpr std::size_t kColumns = 1000;

bool is_space(char c) {
  return c == ' ' || c == '\t' || c == '\n';
}

bool begins_word(std::string_view text, std::size_t at) {
  return at == 0 || is_space(text[at - 1]);
}

bool ends_word(std::string_view text, std::size_t at) {
  return at >= text.size() || is_space(text[at]);
}

// The one-line form "txn if ... then ...; ..." uses ";" itself, so it must not be split.
bool is_inline_txn(const SourceLine& line) {
  bool is_txn = false;
  for (Scanner scanner(line); !scanner.at_end();) {
    const std::string_view word = scanner.skip();
    if (is_txn && word == "if") return true;
    is_txn = is_txn || word == "txn";
  }
  return false;
}

}  // namespace

bool goes_on(std::string_view line) {
  for (std::size_t at = 0; at < line.size();) {
    if (line[at] == '#' && begins_word(line, at) && ends_word(line, at + 1)) return false;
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
  return false;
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

std::vector<SourceLine> commands_of(const SourceLine& line) {
  if (is_inline_txn(line)) return {line};
  const std::string& text = line.text;
  std::vector<SourceLine> out;
  std::size_t begin = 0;
  const auto cut = [&](std::size_t to, std::size_t next) {
    const std::size_t blanks = begin < kColumns ? begin : 0;
    out.push_back(
        {line.file, line.number, std::string(blanks, ' ') + text.substr(begin, to - begin)});
    begin = next;
  };
  std::size_t end = text.size();
  for (std::size_t at = 0; at < end;) {
    const std::string_view rest = std::string_view(text).substr(at);
    if (is_quote(text[at])) {
      at = behind_quotes(text, at);
    } else if (text[at] == '#' && begins_word(text, at) && ends_word(text, at + 1)) {
      end = at;
    } else if (text[at] == ';' && ends_word(text, at + 1)) {
      cut(at, at + 1);
      ++at;
    } else if (rest.starts_with("&&") && begins_word(text, at) && ends_word(text, at + 2)) {
      cut(at, at + 2);
      at += 2;
    } else {
      at += text[at] == '\\' ? 2U : 1U;
    }
  }
  cut(end, text.size());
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

}  // namespace orrery::lang
