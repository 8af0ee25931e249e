#include "script/console/shell/shell_operators.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <ranges>
#include <utility>

#include "base/strings/ascii.h"
#include "base/strings/excerpt.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/shell/shell_text.h"
#include "script/console/syntax/matcher.h"
#include "script/console/syntax/parser.h"
#include "script/console/syntax/script.h"
#include "script/language/text/nesting.h"
#include "script/language/text/placeholders.h"
#include "script/language/text/scanner.h"

namespace orrery::script {

namespace {

// Longer signs come before their prefixes.
constexpr std::array<std::string_view, 19> kShellSigns{"<<<", "<<-", "&>>", "<<", "&>", "&&", "||",
                                                       "|&",  ">>",  ">&",  "<&", ">|", ">",  "<",
                                                       "|",   "&",   ";",   "(",  ")"};

// The command's arguments are prose or an expression, or they use "|" themselves.
bool has_own_syntax(const CommandRow& row) {
  if (row.is_call || row.is(Trait::Nests)) return false;
  return std::ranges::any_of(split_fields(row.usage, " []()|."), [](std::string_view name) {
    return is_expression(name) || name == "GROUPS" || name == "ACTION" || name == "QUESTION" ||
           name == "TEXT";
  });
}

// The row of the command that runs, looking through `repeat 3` and `quietly`.
const CommandRow* innermost_row(const SourceLine& line) {
  const CommandRow* row = row_of(line);
  Scanner scanner(line);
  for (int depth = 0; row != nullptr && row->is(Trait::Nests) && depth < kDeepestNesting; ++depth) {
    scanner.skip();
    if (is_count(scanner.peek())) scanner.skip();
    row = row_of(line.part(scanner.offset()));
  }
  return row;
}

// Tracks the parts of "txn if ... then ...; ..." while a line's words go by.
class InlineTxn {
 public:
  void see(std::string_view word) {
    if (part_ == Part::None && word == "txn") part_ = Part::Flags;
    if (part_ == Part::Flags && word == "if") part_ = Part::Compares;
    if (part_ == Part::Compares && word == "then") part_ = Part::Requests;
  }
  bool compares() const { return part_ == Part::Compares; }
  bool owns_semicolons() const { return part_ >= Part::Compares; }

 private:
  enum class Part : std::uint8_t { None, Flags, Compares, Requests };
  Part part_ = Part::None;
};

std::string_view raw_word_at(std::string_view text, std::size_t at) {
  return text.substr(at, text.find_first_of(" \t\n", at) - at);
}

std::optional<ShellOperator> operator_at(std::string_view text, std::size_t at) {
  const std::string_view rest = text.substr(at);
  const bool is_first = begins_word(text, at);
  if (begins_comment(text, at)) {
    return ShellOperator{.begin = at, .end = text.size(), .sign = "#"};
  }
  const bool is_numbered =
      is_first && rest.size() > 1 && is_digit(rest[0]) && (rest[1] == '>' || rest[1] == '<');
  const std::size_t skipped = is_numbered ? 1 : 0;
  for (const std::string_view sign : kShellSigns) {
    if (!rest.substr(skipped).starts_with(sign)) continue;
    return ShellOperator{.begin = at,
                         .end = at + skipped + sign.size(),
                         .sign = sign,
                         .descriptor = is_numbered ? rest[0] : '\0'};
  }
  return std::nullopt;
}

// Whether the word ends in a separator and a command's name, as "/a|grep" and "/a&&get" do.
bool ends_in_command(std::string_view word) {
  constexpr std::string_view kCommands =
      "etcdctl put get del echo cat grep cut head tail awk sed jq wc sort tee xargs less";
  const std::size_t sign = word.find_last_of("|;&");
  if (sign == std::string_view::npos) return false;
  if (word[sign] == '&' && !word.substr(0, sign).ends_with('&')) return false;
  const std::vector<std::string_view> names = split_fields(kCommands);
  return std::ranges::find(names, word.substr(sign + 1)) != names.end();
}

// `word` is the raw text of an argument, including any quotes.
bool is_meant_for_shell(std::string_view word, bool may_separate) {
  if (may_separate && (word.ends_with(';') || ends_in_command(word))) return true;
  if (word == "\\" || word.starts_with("$'")) return true;
  word = word.substr(0, word.find_first_of("\"'"));
  if (word.starts_with("$(") || word.starts_with('`')) return true;
  if (word.contains(">/dev/")) return true;
  if (word.empty()) return false;
  const auto found = operator_at(word, 0);
  if (!found || found->sign == "#" || found->sign == "(" || found->sign == ")") return false;
  if (found->sign == ";") return may_separate;
  if (found->sign == "&") return false;
  // "<html>" and "<key>" are values.
  return found->sign != "<" || !word.contains('>');
}

// The offsets at which the arguments that were meant for a shell begin and end.
std::vector<std::pair<std::size_t, std::size_t>> shell_word_spans(const SourceLine& line) {
  std::vector<std::pair<std::size_t, std::size_t>> out;
  if (line.text.find_first_of("<>|&;`$\\") == std::string::npos) return out;
  const CommandRow* row = innermost_row(line);
  if (row == nullptr || has_own_syntax(*row)) return out;
  // A last argument may be a value such as "a;", unless it is a key or the end of a range.
  const bool ends_in_key = row->usage == "KEY [RANGE_END]";
  InlineTxn txn;
  for (Scanner scanner(line); !scanner.at_end();) {
    const std::size_t begin = scanner.offset();
    const auto word = scanner.word();
    if (!word) {
      // The quote after <<< closes on a later line.
      if (scanner.peek().starts_with("<<")) out.emplace_back(begin, line.text.size());
      break;
    }
    const auto raw = std::string_view(line.text).substr(word->offset, word->end - word->offset);
    txn.see(raw);
    const bool may_separate =
        !txn.owns_semicolons() && (!scanner.at_end() || ends_in_key || raw == ";");
    const bool is_inner_background = raw == "&" && !scanner.at_end();
    if (!txn.compares() && (is_inner_background || is_meant_for_shell(raw, may_separate))) {
      out.emplace_back(word->offset, word->end);
    }
  }
  return out;
}

}  // namespace

std::vector<ShellOperator> operators_of(const SourceLine& line) {
  std::vector<ShellOperator> out;
  const CommandRow* row = innermost_row(line);
  if (row != nullptr && has_own_syntax(*row)) return out;
  const std::string_view text = line.text;
  InlineTxn txn;
  for (std::size_t at = 0; at < text.size();) {
    const std::string_view word = begins_word(text, at) ? raw_word_at(text, at) : "";
    txn.see(word);
    const auto found = txn.compares() ? std::nullopt : operator_at(text, at);
    if (is_link(word)) {
      at += word.size();
    } else if (found && !(found->sign == ";" && txn.owns_semicolons())) {
      out.push_back(*found);
      at = found->end;
    } else {
      at = behind_shell_token(text, at);
    }
  }
  return out;
}

bool has_shell_syntax(const SourceLine& line) {
  return !shell_word_spans(line).empty();
}

Result<void> refuse_shell_syntax(const SourceLine& line) {
  const auto words = shell_word_spans(line);
  if (words.empty()) return {};
  const auto [begin, end] = words.front();
  return fail_at(line.place(begin), text("{} is shell syntax, which only a prompt understands; "
                                         "remove it, or put it in quotes if it is an argument",
                                         excerpt(line.text.substr(begin, end - begin))));
}

Result<void> refuse_shell_syntax(const Script& script) {
  for (const ScriptBlock& block : script.blocks) {
    for (const Command& command : block.commands) {
      // A block's source lines are consecutive, and the first is its first command's.
      const std::size_t index = command.place.line - block.commands.front().place.line;
      if (index >= block.source.size()) continue;
      auto checked =
          refuse_shell_syntax(SourceLine{script.file, command.place.line, block.source[index]});
      if (!checked) return checked;
    }
  }
  return {};
}

std::string with_shell_syntax_quoted(std::string line) {
  const auto words = shell_word_spans({.file = "", .number = 1, .text = line});
  for (const auto& [begin, end] : words | std::views::reverse) {
    std::size_t length = end - begin;
    // A generated word that contains ";" is already quoted, so this one separates a txn's requests.
    if (line[end - 1] == ';') --length;
    line.replace(begin, length, quoted(line.substr(begin, length)));
  }
  return line;
}

std::string argument_word(std::string_view raw) {
  return is_meant_for_shell(raw, true) ? quoted(raw) : word_text(raw);
}

}  // namespace orrery::script
