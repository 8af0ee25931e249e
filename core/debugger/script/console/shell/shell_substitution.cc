#include "script/console/shell/shell_substitution.h"

#include <algorithm>
#include <string_view>

#include "script/console/shell/shell_operators.h"
#include "script/console/shell/shell_text.h"
#include "script/language/expression/cancellation.h"
#include "script/language/text/scanner.h"

namespace orrery::script {

namespace {

// Parses the command substitution that opens at `at`. Returns nothing if it is not closed.
std::optional<CommandSubstitution> substitution_at(const SourceLine& line, std::size_t at) {
  const std::string_view from = line.text;
  const std::size_t begin = at + (from[at] == '`' ? 1U : 2U);
  const char close = from[at] == '`' ? '`' : ')';
  std::size_t end = begin;
  while (end < from.size() && from[end] != close) end = behind_shell_token(from, end);
  if (end >= from.size()) return std::nullopt;
  // Between backquotes a shell removes some backslashes first, and even a quoted backquote ends the command.
  const std::string_view inside = from.substr(begin, end - begin);
  for (const std::string_view special : {"\\\\", "\\$", "\\\"", "`"}) {
    if (close == '`' && inside.contains(special)) return std::nullopt;
  }
  return CommandSubstitution{
      .begin = at, .length = end + 1 - at, .command = line.part(begin, end - begin)};
}

bool is_assignment(const SourceLine& line) {
  Scanner scanner(line);
  scanner.take("$");
  return scanner.peek() == "export" || assigned_name(scanner.peek()) > 0;
}

}  // namespace

std::optional<CommandSubstitution> inner_command(const SourceLine& line) {
  const std::string_view from = line.text;
  bool is_quoted = false;
  for (std::size_t at = 0; at < from.size();) {
    const std::string_view rest = from.substr(at);
    if (!is_quoted && begins_comment(from, at)) break;
    if (rest[0] == '`' || (rest.starts_with("$(") && !rest.starts_with("$(("))) {
      return substitution_at(line, at);
    }
    if (rest[0] == '"') is_quoted = !is_quoted;
    const bool is_single = rest[0] == '"' || (is_quoted && rest[0] != '\\');
    at = is_single ? at + 1 : behind_shell_token(from, at);
  }
  return std::nullopt;
}

std::vector<ListItem> list_items(const SourceLine& line) {
  // The operators inside a substitution are its own.
  SourceLine outer = line;
  while (const auto inner = inner_command(outer)) {
    if (!CancellationScope::poll()) return {};
    outer.text.replace(inner->begin, inner->length, inner->length, '_');
  }
  std::vector<ListItem> out;
  RunsIf runs_if = RunsIf::Always;
  std::size_t begin = 0;
  for (const ShellOperator& one : operators_of(outer)) {
    if (one.sign != ";" && one.sign != "&&" && one.sign != "||") continue;
    out.push_back({runs_if, line.part(begin, one.begin - begin)});
    runs_if = runs_after(one.sign);
    begin = std::min(line.text.find_first_not_of(" \t\n", one.end), line.text.size());
  }
  out.push_back({runs_if, line.part(begin)});
  const bool has_assignment =
      std::ranges::any_of(out, [](const ListItem& one) { return is_assignment(one.line); });
  // $? is the status of the part before it, so that part has to run first too.
  const bool has_status = line.text.contains("$?");
  if (!has_assignment && !has_status && outer.text == line.text) return {{RunsIf::Always, line}};
  return out;
}

}  // namespace orrery::script
