// Checks that core/cluster and the client spell each kind of switch in one way (compat/release_behavior.h), so that a
// reader and the Source view can skip a branch for a bug or another release without understanding it.
#include <regex>
#include <string>

#include <gtest/gtest.h>

#include "tests/tidy/tree.h"

namespace orrery::tidy {
namespace {

// The simple client is frozen, and no reader is sent there.
bool is_of_clientv3(const File& file) {
  return file.in("core/sim/client") && !file.in("core/sim/client/simple");
}

// compat/ defines the switches.
bool uses_switches(const File& file) {
  return file.is_code() &&
         (is_of_clientv3(file) || (file.in("core/cluster") && !file.in("core/cluster/compat")));
}

// Returns the condition of the `if` on this line, without what its inner parentheses enclose.
std::string outline_of_condition(const File& file, std::size_t line) {
  std::string rest = file.code[line].substr(file.code[line].find("if (") + 3);
  for (std::size_t i = line + 1; i < file.code.size() && i < line + 8; ++i) rest += file.code[i];
  std::string out;
  int depth = 0;
  for (const char letter : rest) {
    if (letter == '(') ++depth;
    if (depth == 1) out += letter;
    if (letter == ')' && --depth == 0) break;
  }
  return out;
}

// Returns what is wrong with the line's use of Bug::, Change:: or Correction::, or an empty string.
std::string misspelling(const File& file, std::size_t line) {
  static const std::regex named(R"(\b(Bug|Change|Correction)::)");
  static const std::regex opens_if(
      R"(^ *(\} else )?if \(!?(\w+\.)*(has_bug\(Bug|release_does\(Change|has_correction\(Correction))"
      R"(::\w+\)(\)| &&| \|\|))");
  // A module lists its switches for the digest, one safety rule is the absence of a bug, and Raft is told which
  // corrections it lacks.
  static const std::regex is_data(
      R"(\w\.has\(Bug::\w+\)\},$|^  return (bugs|changes)\.has\(\w+::\w+\);$|\.add\((Bug|Correction)::)");
  const std::string& code = file.code[line];
  std::smatch match;
  if (!std::regex_search(code, match, named)) return "";
  if (!std::regex_search(code, match, opens_if)) {
    return std::regex_search(code, is_data) ? "" : "the switch must open an `if`";
  }
  if (std::regex_search(match.suffix().str(), named)) return "only one switch may be in an `if`";
  const std::string outline = outline_of_condition(file, line);
  const bool mixes =
      outline.find("&&") != std::string::npos && outline.find("||") != std::string::npos;
  return mixes ? "the condition must not mix && and ||" : "";
}

std::string misspelling_of(const std::string& code) {
  return misspelling({.path = "a.cc", .lines = {code}, .code = {code}}, 0);
}

TEST(Switches, TheLintCheckAcceptsABugOrReleaseSwitchOnlyAtTheStartOfAnIfCondition) {
  EXPECT_EQ(misspelling_of("  if (context.has_bug(Bug::A)) return;"), "");
  EXPECT_EQ(misspelling_of("  if (!release_does(Change::A) && (x || y)) return;"), "");
  EXPECT_EQ(misspelling_of("  if (!context.has_correction(Correction::A)) return;"), "");
  for (const char* misspelled :
       {"  const bool forgets = context.has_bug(Bug::A);", "  return has_bug(Bug::A) ? 1 : 2;",
        "  if (x && context.has_bug(Bug::A)) return;", "  if (bugs.has(Bug::A)) return;",
        "  if (member.behavior().has_bug(Bug::A)) return;", "  if (has_bug(Change::A)) return;",
        "  if (has_bug(Bug::A) && has_bug(Bug::B)) return;",
        "  if (release_does(Correction::A)) return;", "  return has_correction(Correction::A);",
        "  if (has_bug(Bug::A) && x || y) return;"}) {
    EXPECT_NE(misspelling_of(misspelled), "") << misspelled;
  }
}

TEST(Switches, EachBugAndReleaseSwitchIsAtTheStartOfAnIfCondition) {
  for (const File& file : files()) {
    if (!uses_switches(file)) continue;
    for (std::size_t i = 0; i < file.code.size(); ++i) {
      if (file.code[i].find("::") == std::string::npos) continue;
      EXPECT_EQ(misspelling(file, i), "") << place(file, i) << ": " << file.lines[i];
    }
  }
}

TEST(Switches, EachSafetyRuleIsUsedOnlyAsTheFirstArgumentOfFollowsOrByRule) {
  static const std::regex call(R"(\b(follows|by_rule)\( *SafetyRule::)");
  for (const File& file : files()) {
    if (!uses_switches(file)) continue;
    for (std::size_t i = 1; i < file.code.size(); ++i) {
      if (file.code[i].find("SafetyRule::") == std::string::npos) continue;
      const bool continues = file.code[i - 1].ends_with('(');
      EXPECT_TRUE(std::regex_search((continues ? file.code[i - 1] : "") + file.code[i], call))
          << place(file, i) << ": " << file.lines[i];
    }
  }
}

// Source cannot fold the predicates of compat/legacy/legacy_model.h.
TEST(Switches, TheClientAsksAboutOldModelsOnlyThroughCorrections) {
  for (const File& file : files()) {
    if (!file.is_code() || !is_of_clientv3(file)) continue;
    for (std::size_t i = 0; i < file.code.size(); ++i)
      EXPECT_FALSE(file.code[i].contains("server::clients_")) << place(file, i);
  }
}

TEST(Switches, NoClusterSourceFileOutsideCompatComparesEtcdVersions) {
  static const std::regex compared(R"([<>=!]=? *Version::V3_)");
  for (const File& file : files()) {
    if (!uses_switches(file) || file.is_header()) continue;
    for (std::size_t i = 0; i < file.code.size(); ++i) {
      if (file.code[i].find("Version::V3_") == std::string::npos) continue;
      EXPECT_FALSE(std::regex_search(file.code[i], compared))
          << place(file, i) << ": ask release_does";
    }
  }
}

}  // namespace
}  // namespace orrery::tidy
