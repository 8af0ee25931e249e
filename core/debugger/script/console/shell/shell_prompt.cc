#include "script/console/shell/shell_prompt.h"

#include <algorithm>
#include <array>
#include <vector>

#include "base/strings/ascii.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/shell/shell.h"
#include "script/console/syntax/command_table.h"

namespace orrery::script {
namespace {

// units: bytes
constexpr std::size_t kLongestShellPrompt = 200;

std::string_view leading_word(std::string_view line) {
  line = trimmed(line);
  return line.substr(0, line.find_first_of(" \t"));
}

std::size_t behind_word_and_blanks(std::string_view line, std::size_t at) {
  return std::min(line.find_first_not_of(' ', line.find(' ', at)), line.size());
}

// oh-my-zsh's default has no closing sign: an arrow, two spaces, the folder, and perhaps the state of git.
std::size_t arrow_prompt_length(std::string_view line, std::size_t begin) {
  if (!line.substr(begin).starts_with("\u279c ")) return 0;
  std::size_t at = behind_word_and_blanks(line, begin);
  const bool has_folder = line[at - 2] == ' ' || !starts_shell_command(line.substr(at));
  if (has_folder) at = behind_word_and_blanks(line, at);
  if (line.substr(at).starts_with("git:(")) at = behind_word_and_blanks(line, at);
  if (line.substr(at).starts_with("\u2717")) at = behind_word_and_blanks(line, at);
  return at;
}

// cmd.exe prints no space after its sign.
std::size_t windows_prompt_length(std::string_view line) {
  const std::string_view head = trimmed(line.substr(0, line.find('>')));
  const bool has_drive = head.size() > 2 && is_letter(head[0]) && head.substr(1).starts_with(":\\");
  const bool is_powershell =
      head == "PS" || (head.starts_with("PS ") && head.find_first_of("\\/~") != head.npos);
  if (!line.contains('>') || (!has_drive && !is_powershell)) return 0;
  const std::size_t end = line.find('>') + 1;
  return end + (line.substr(end).starts_with(' ') ? 1 : 0);
}

// "$env:NAME = VALUE" or "set NAME=VALUE"
std::string as_posix_assignment(std::string_view line) {
  const std::size_t equals = line.find('=');
  const std::size_t name = line.starts_with("$env:") ? 5 : 4;
  if (equals == line.npos || (!line.starts_with("$env:") && !line.starts_with("set ")))
    return std::string(line);
  return text("export {}={}", trimmed(line.substr(name, equals - name)),
              trimmed(line.substr(equals + 1)));
}

// Whether the text before a prompt's sign names a user, a host, a folder or a shell.
bool names_a_place(std::string_view head) {
  const std::string_view first = leading_word(head);
  if (first.starts_with('(') || first.starts_with('[')) return true;
  if (!head.ends_with(' ') && head.contains('@')) return true;
  if (first.ends_with(':')) return false;
  return first.find_first_of("@~/:") != first.npos || first.contains("sh-");
}

// In "put price 5$ each" and "etcdctl get /a # why", the sign is part of a command.
bool is_start_of_command(std::string_view head, std::string_view rest) {
  const std::string_view first = leading_word(head);
  if (first == "as" || first.starts_with('#') || find_command(first) != nullptr) return true;
  // A prompt may end in "=>".
  if (first.substr(0, head.size() - 1).contains('=') || head.find_first_of("\"'") != head.npos)
    return true;
  if (first.contains('@') || !is_shell_command(first)) return false;
  // A folder may be named etcd.
  const bool is_folder = first == trimmed(head) && first.ends_with("etcd");
  return !is_folder || (first != head && !starts_shell_command(rest));
}

bool is_shell_prompt(std::string_view head, std::string_view sign, std::string_view rest) {
  const bool is_idle = sign != ">" && (trimmed(rest).empty() || trimmed(rest).starts_with('#'));
  if (head.empty()) return sign == "$" || (sign != "#" && (is_idle || starts_shell_command(rest)));
  if (is_start_of_command(head, rest)) return false;
  if (!names_a_place(head)) {
    return (!head.contains(' ') || (sign != "#" && leading_word(head) == trimmed(head))) &&
           starts_shell_command(rest);
  }
  // These signs are also common in output.
  const bool is_common = sign == ">" || sign == "%" || (sign == "#" && head.ends_with(' '));
  return !is_common || is_idle || head.contains('@') || starts_shell_command(rest);
}

}  // namespace

bool starts_shell_command(std::string_view line) {
  const std::string_view word = leading_word(line);
  return is_shell_command(word) || is_irrelevant_program(word);
}

std::size_t prompt_length(std::string_view line) {
  constexpr std::array<std::string_view, 7> kSigns{"$",      "#",      "%",     ">",
                                                   "\u276f", "\u00bb", "\u03bb"};
  const std::size_t begin = std::min(line.find_first_not_of(" \t"), line.size());
  if (const std::size_t length = arrow_prompt_length(line, begin)) return length;
  if (const std::size_t length = windows_prompt_length(line)) return length;
  for (std::size_t at = begin; at < std::min(line.size(), kLongestShellPrompt); ++at) {
    for (const std::string_view sign : kSigns) {
      const std::size_t end = at + sign.size();
      if (!line.substr(at).starts_with(sign) || (end < line.size() && line[end] != ' ')) continue;
      const bool is_prompt =
          is_shell_prompt(line.substr(begin, at - begin), sign, line.substr(end));
      return is_prompt ? std::min(end + 1, line.size()) : 0;
    }
  }
  return 0;
}

bool has_windows_prompt(std::string_view line) {
  return windows_prompt_length(line) > 0;
}

std::string as_posix_command(std::string_view line) {
  std::string typed = as_posix_assignment(trimmed(line));
  const std::string_view program = leading_word(typed);
  if (program.ends_with("etcdctl") || program.ends_with("etcdctl.exe"))
    typed.replace(0, program.size(), "etcdctl");
  std::string out;
  char quote = '\0';
  for (std::size_t at = 0; at < typed.size(); ++at) {
    const char c = typed[at];
    if (c == quote) {
      quote = '\0';
    } else if (quote == '\0' && std::string_view("\"'").contains(c)) {
      quote = c;
    }
    const bool escapes = quote != '\'' && (c == '`' || (c == '^' && at + 1 == typed.size()));
    if (c == '\\' && quote != '\'') out += c;
    out += escapes ? '\\' : c;
    if (c == '$' && quote != '\'' && typed.compare(at + 1, 4, "env:") == 0) at += 4;
  }
  return out;
}

std::size_t continuation_prompt_length(std::string_view line) {
  if (line.starts_with(">> ")) return 3;
  if (line.starts_with("More? ")) return 6;
  constexpr std::array<std::string_view, 8> kStates{"",     "quote",  "dquote", "heredoc",
                                                    "pipe", "cmdand", "cmdor",  "heredocd"};
  const std::size_t sign = line.find('>');
  if (sign == line.npos || std::ranges::count(kStates, line.substr(0, sign)) == 0) return 0;
  if (sign + 1 == line.size()) return line.size();
  // Documentation leaves this prompt out, so there the sign may be a redirection.
  return line[sign + 1] == ' ' && !line.substr(sign + 2).starts_with("/dev/null") ? sign + 2 : 0;
}

bool invokes_etcdctl(std::string_view line) {
  const std::vector<std::string_view> words = split_fields(line, " \t");
  for (std::size_t i = 0; i + 1 < words.size(); ++i) {
    if (!words[i].ends_with("etcdctl") && !words[i].ends_with("etcdctl.exe")) continue;
    const std::string_view next = words[i + 1];
    if (next.starts_with('-') || next.starts_with('$') || next == "\\") return true;
    if (find_command(next) != nullptr) return true;
  }
  return false;
}

}  // namespace orrery::script
