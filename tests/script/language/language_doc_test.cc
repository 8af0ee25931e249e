// Checks that docs/language.md names each command, term and placeholder, and that its examples parse.
#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <map>
#include <sstream>
#include <string>

#include <gtest/gtest.h>

#include "script/console/syntax/help.h"
#include "script/console/syntax/parser.h"
#include "script/console/syntax/script.h"
#include "script/language/expression/expression_terms.h"
#include "script/language/text/placeholders.h"
#include "source_dir.h"

namespace orrery::script {
namespace {

std::string manual() {
  std::ifstream file(ORRERY_SOURCE_DIR "/docs/language.md");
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

std::string command_line(const CommandRow& row) {
  const std::string also = row.alias.empty() ? "" : " (also " + code(row.alias) + ")";
  std::string example;
  for (const SourceLine& line : lines_of("", row.example)) {
    example += (example.empty() ? "" : "<br>") + code(line.text);
  }
  return "| " + code(usage_line(row)) + " | " + cell(row.help) + also + " | " + example + " |\n";
}

std::string flag_line(const std::string& owner, const FlagRow& flag) {
  std::string name = "--" + std::string(flag.name);
  if (flag.letter != '\0') name = std::string("-") + flag.letter + ", " + name;
  if (!flag.value.empty()) name += "=" + std::string(flag.value);
  if (!flag.choices.empty()) name += "=(" + std::string(flag.choices) + ")";
  return "| " + owner + " | " + code(name) + " | " + cell(flag.help) + " |\n";
}

// The many flags that `cluster` and `restart` share are listed once.
std::string flag_lines(const CommandRow& row) {
  const auto has = [](std::string_view command, const FlagRow& flag) {
    return std::ranges::count(find_command(command)->flags, flag.name, &FlagRow::name) > 0;
  };
  std::string out;
  for (const FlagRow& flag : row.flags) {
    if (row.name == "restart" && has("cluster", flag)) continue;
    const bool is_shared = row.name == "cluster" && has("restart", flag);
    out += flag_line(is_shared ? "`cluster`, `restart`" : code(row.name), flag);
  }
  return out;
}

// The page with these lines in the place of those of the first table below the heading.
std::string with_table(const std::string& page, const std::string& heading,
                       const std::string& lines) {
  const std::size_t at = page.find("\n" + heading + "\n");
  const std::size_t begin = page.find("| --- |", at);
  const std::size_t end = page.find("\n\n", begin);
  EXPECT_NE(end, std::string::npos) << "no table below " << heading;
  if (end == std::string::npos) return page;
  return page.substr(0, page.find('\n', begin) + 1) + lines + page.substr(end + 1);
}

// The rows of the tables of commands are the manual's.
TEST(LanguageManual, TheCommandAndFlagTablesMatchTheCode) {
  const std::string found = manual();
  std::map<Group, std::string> commands;
  std::string flags;
  for (const CommandRow& row : command_table()) {
    commands[row.group] += command_line(row);
    flags += flag_lines(row);
  }
  for (const FlagRow& flag : client_flags()) flags += flag_line("every call", flag);
  std::string expected = found;
  for (const auto& [group, lines] : commands) {
    expected = with_table(expected, "### " + std::string(to_text(group)), lines);
  }
  expected = with_table(expected, "### Flags", flags);

  if (std::getenv("ORRERY_REWRITE") != nullptr) {
    std::ofstream(ORRERY_SOURCE_DIR "/docs/language.md") << expected;
    return;
  }
  EXPECT_EQ(found, expected)
      << "ORRERY_REWRITE=1 build/bin/language_test --gtest_filter='*Manual*'";
}

TEST(LanguageManual, ListsEveryExpressionTermAndPlaceholder) {
  const std::string text = manual();
  for (const TermRow& row : term_table()) {
    EXPECT_NE(text.find("| `" + std::string(row.name) + "` |"), std::string::npos) << row.name;
    EXPECT_NE(text.find("`" + cell(row.example) + "`"), std::string::npos) << row.example;
  }
  for (const Placeholder& one : placeholders()) {
    EXPECT_NE(text.find("| `" + std::string(one.name) + "` |"), std::string::npos) << one.name;
  }
}

TEST(LanguageManual, EveryExampleScriptInTheManualParses) {
  const std::string text = manual();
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
