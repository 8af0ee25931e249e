#include "script/console/syntax/help.h"

#include <algorithm>
#include <vector>

#include "base/text.h"
#include "script/language/expression/expression_terms.h"
#include "script/language/grammar.h"
#include "script/language/text/placeholders.h"
#include "server/simulator/crash_points.h"

namespace orrery::script {

namespace {

void collect(const Pattern& pattern, std::vector<std::string>& names) {
  for (const UsageElement& element : pattern) {
    const bool is_new = std::ranges::find(names, element.text) == names.end();
    if (element.kind == ElementKind::Placeholder && is_new) names.push_back(element.text);
    for (const Pattern& branch : element.branches) collect(branch, names);
  }
}

std::string flag_lines(std::span<const FlagRow> flags) {
  std::string out;
  for (const FlagRow& flag : flags) {
    std::string name = flag.letter == '\0' ? text("    --{}", flag.name)
                                           : text("-{}, --{}", flag.letter, flag.name);
    if (!flag.value.empty()) name += text("={}", flag.value);
    if (!flag.choices.empty()) name += text("=({})", flag.choices);
    out += text("  {:<34} {}\n", name, flag.help);
  }
  return out;
}

}  // namespace

std::string usage_line(const CommandRow& row) {
  std::string out(row.name);
  // A lock's command takes the rest of the line.
  constexpr std::string_view kRest = " [TEXT]";
  if (row.is_call && row.usage.ends_with(kRest)) {
    return text("{} {} [flags]{}", out, row.usage.substr(0, row.usage.size() - kRest.size()),
                kRest);
  }
  if (!row.usage.empty()) out += " " + std::string(row.usage);
  const bool has_flags = !row.flags.empty() || row.is_call;
  return has_flags ? out + " [flags]" : out;
}

std::string help_text() {
  std::string out;
  std::string_view group;
  for (const CommandRow& row : command_table()) {
    if (to_text(row.group) != group) {
      group = to_text(row.group);
      out += text("{}{}\n", out.empty() ? "" : "\n", group);
    }
    out += text("  {:<12} {}\n", row.name, row.help);
  }
  return out + "\n`help COMMAND` explains one command. A line that begins with # is a comment.\n";
}

std::string help_text(const CommandRow& row) {
  std::string out = text("{}\n  {}\n", usage_line(row), row.help);
  if (!row.alias.empty()) out += text("  {} is an alias of this command\n", row.alias);
  std::vector<std::string> names;
  collect(parse_usage(row.usage), names);
  if (!names.empty()) out += "\n";
  for (const std::string& name : names) {
    out += text("  {:<12} {}\n", name, placeholder(name).expected);
  }
  if (std::ranges::count(names, "POINT") > 0)
    out += text("  {:<12} one of {}\n", "", joined(server::crash_point_names(), ", "));
  const std::string flags = flag_lines(flags_of(row));
  if (!flags.empty()) out += "\n" + flags;
  return out + text("\nexample\n  {}\n", joined(line_texts(row.example), "\n  "));
}

std::string terms_text() {
  std::string out;
  for (const TermRow& row : term_table()) {
    out += text("  {:<16} {} ({})\n", row.name, row.help, row.example);
  }
  return out;
}

}  // namespace orrery::script
