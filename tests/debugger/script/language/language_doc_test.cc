// Generates docs/reference/commands.md and docs/teaching/lab-commands.md from the tables of commands, placeholders and
// terms, and checks that the examples in docs/reference/language.md parse.
#include <algorithm>
#include <array>
#include <cstdlib>
#include <fstream>
#include <iterator>
#include <span>
#include <sstream>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "base/text.h"
#include "script/console/syntax/help.h"
#include "script/console/syntax/parser.h"
#include "script/console/syntax/script.h"
#include "script/language/expression/expression_terms.h"
#include "script/language/text/placeholders.h"
#include "server/simulator/crash_points.h"
#include "source_dir.h"

namespace orrery::script {
namespace {

std::string read_page(const char* path) {
  std::ifstream file(path);
  std::stringstream out;
  out << file.rdbuf();
  return out.str();
}

// `|` ends a cell of a Markdown table.
std::string cell(std::string_view text) {
  std::string out;
  for (const char c : text) {
    if (c == '|') out += '\\';
    out += c;
  }
  return out;
}

std::string code(std::string_view text) {
  return "`" + cell(text) + "`";
}

// Whether `cluster`, `restart` and `join` all have the flag. These many flags are listed once.
bool is_member_flag(const FlagRow& flag) {
  const auto has_it = [&](std::string_view command) {
    return std::ranges::count(find_command(command)->flags, flag.name, &FlagRow::name) > 0;
  };
  return has_it("cluster") && has_it("restart") && has_it("join");
}

std::string flag_list(std::span<const FlagRow> flags) {
  std::string out = flags.empty() ? "" : "\n";
  for (const FlagRow& flag : flags) {
    std::string name = text("--{}", flag.name);
    if (flag.letter != '\0') name = text("-{}, {}", flag.letter, name);
    if (!flag.value.empty()) name += text("={}", flag.value);
    if (!flag.choices.empty()) name += text("=({})", flag.choices);
    out += text("- `{}`: {}\n", name, flag.help);
  }
  return out;
}

// A help text starts in lower case with its verb, and has no final period.
std::string help_sentence(std::string_view help) {
  std::string out = text("{}.", help);
  if (out[0] >= 'a' && out[0] <= 'z') out[0] = static_cast<char>(out[0] - 'a' + 'A');
  return out;
}

std::string command_entry(const CommandRow& row) {
  std::vector<FlagRow> own(row.flags.begin(), row.flags.end());
  const bool has_member_flags = std::erase_if(own, is_member_flag) > 0;
  std::string out =
      text("\n### `{}`\n\n`{}`\n\n{}", row.name, usage_line(row), help_sentence(row.help));
  if (!row.alias.empty()) out += text(" Alias: `{}`.", row.alias);
  if (has_member_flags) out += " Takes the [member flags](#member-flags).";
  const auto example = line_texts(row.example);
  if (example.size() > 1) {
    out += text("\n\n```text\n{}\n```", joined(example, "\n"));
  } else if (row.example != row.name) {
    out += text(" Example: `{}`", row.example);
  }
  return out + "\n" + flag_list(own);
}

// Students type only four of the lab commands.
bool is_for_lab_authors(const CommandRow& row) {
  constexpr std::array<std::string_view, 4> kForStudents{"task", "hint", "answer", "again"};
  return to_text(row.group) == "Lab" && std::ranges::count(kForStudents, row.name) == 0;
}

std::string command_sections() {
  std::string out;
  std::string_view group;
  for (const CommandRow& row : command_table()) {
    if (is_for_lab_authors(row)) continue;
    if (to_text(row.group) != group) {
      group = to_text(row.group);
      out += text("\n## {}\n", group);
    }
    out += command_entry(row);
  }
  return out;
}

std::string command_index() {
  std::string out;
  std::string_view group;
  for (const CommandRow& row : command_table()) {
    if (is_for_lab_authors(row)) continue;
    out += to_text(row.group) == group ? ", " : text("\n- **{}:** ", to_text(row.group));
    group = to_text(row.group);
    out += text("[{0}](#{0})", row.name);
  }
  return out +
         "\n- [Client flags](#client-flags), [member flags](#member-flags), "
         "[arguments](#arguments), [failpoints](#failpoints), "
         "[expression terms](#expression-terms)\n";
}

std::string shared_flag_sections() {
  std::vector<FlagRow> of_members;
  std::ranges::copy_if(find_command("cluster")->flags, std::back_inserter(of_members),
                       is_member_flag);
  return "\n## Client flags\n\nEvery command that sends a request takes these flags.\n" +
         flag_list(client_flags()) +
         "\n## Member flags\n\n`cluster`, `restart` and `join` take these flags.\n" +
         flag_list(of_members);
}

std::string argument_section() {
  std::string out = "\n## Arguments\n\n| Placeholder | Meaning |\n| --- | --- |\n";
  for (const Placeholder& one : placeholders()) {
    out += text("| {} | {} |\n", code(one.name), cell(one.expected));
  }
  return out;
}

std::string failpoint_section() {
  std::vector<std::string> of_etcd;
  std::vector<std::string> of_phases;
  for (const std::string& name : server::crash_point_names())
    (name.find('.') == std::string::npos ? of_etcd : of_phases).push_back(code(name));
  return text(
      "\n## Failpoints\n\n`failpoint`, `crash ... at` and `hold ... at` take these names as POINT. "
      "`failpoint` also takes `raftDropHeartbeat`.\n\n- **Named as in etcd:** {}\n"
      "- **Before a phase of a lane, as LANE.PHASE:** {}\n",
      joined(of_etcd, ", "), joined(of_phases, ", "));
}

// "number" instead of "a number".
std::string bare_type(const Type& type) {
  const std::string name = to_text(type);
  return name.starts_with("a ") ? name.substr(2) : name;
}

std::string term_section() {
  std::string out =
      "\n## Expression terms\n\nThe guide has the [syntax of "
      "expressions](language.md#expressions).\n\n"
      "| Term | Arguments | Type | Meaning | Example |\n| --- | --- | --- | --- | --- |\n";
  for (const TermRow& row : term_table()) {
    std::vector<std::string> parameters;
    for (const Kind kind : std::span(row.parameters).first(parameter_count(row))) {
      parameters.push_back(bare_type({.kind = kind}));
    }
    out += text("| {} | {} | {} | {} | {} |\n", code(row.name), joined(parameters, ", "),
                bare_type(row.result), cell(row.help), code(row.example));
  }
  return out;
}

std::string reference_page() {
  return "# Command reference\n\n"
         "The [guide](language.md) explains the language. UPPER CASE is an [argument](#arguments), "
         "`[ ]` is optional,\n"
         "`( | )` is a choice and `...` repeats.\n"
         "The teacher's guide has the [commands for writing labs](../teaching/lab-commands.md).\n\n"
         "This page is generated from the tables behind `help` by\n"
         "`ORRERY_REWRITE=1 build/bin/language_test --gtest_filter='LanguageManual.*'`.\n" +
         command_index() + command_sections() + shared_flag_sections() + argument_section() +
         failpoint_section() + term_section();
}

std::string lab_commands_page() {
  std::vector<std::string> index;
  std::string entries;
  for (const CommandRow& row : command_table()) {
    if (!is_for_lab_authors(row) && row.name != "task" && row.name != "hint") continue;
    index.push_back(text("[{0}](#{0})", row.name));
    entries += command_entry(row);
  }
  return text(
      "# Commands for writing labs\n\n"
      "[Write a lab](own-lab.md) shows how these commands fit together. The [command "
      "reference](../reference/commands.md) has all\nothers, and explains the "
      "[arguments](../reference/commands.md#arguments) in UPPER CASE.\n\n"
      "This page is generated from the tables behind `help` by\n"
      "`ORRERY_REWRITE=1 build/bin/language_test --gtest_filter='LanguageManual.*'`.\n\n"
      "{}\n\n## Commands\n{}",
      joined(index, ", "), entries);
}

void expect_page(const char* path, const std::string& generated) {
  if (std::getenv("ORRERY_REWRITE") != nullptr) std::ofstream(path) << generated;
  EXPECT_EQ(read_page(path), generated) << "rewrite with ORRERY_REWRITE=1";
}

TEST(LanguageManual, TheReferenceMatchesTheCode) {
  expect_page(ORRERY_SOURCE_DIR "/docs/reference/commands.md", reference_page());
}

TEST(LanguageManual, TheCommandsForWritingLabsMatchTheCode) {
  expect_page(ORRERY_SOURCE_DIR "/docs/teaching/lab-commands.md", lab_commands_page());
}

TEST(LanguageManual, EveryExampleScriptInTheManualParses) {
  const std::string text = read_page(ORRERY_SOURCE_DIR "/docs/reference/language.md");
  constexpr std::string_view kOpen = "```orrery\n";
  std::size_t found = 0;
  for (std::size_t at = text.find(kOpen); at != std::string::npos; at = text.find(kOpen, at)) {
    at += kOpen.size();
    const std::size_t end = text.find("```", at);
    const auto script = read_script("language.md", text.substr(at, end - at));
    EXPECT_TRUE(script) << script.error().detail;
    ++found;
  }
  EXPECT_GE(found, 3U);
}

}  // namespace
}  // namespace orrery::script
