// Checks that no logic compares a text with a literal of several words, because rewording a sentence would then change
// a verdict. A fact needs a type: an enum, an identifier, the parsed command or the sentence's evidence.
#include <algorithm>
#include <array>
#include <regex>
#include <string>
#include <string_view>
#include <vector>

#include <gtest/gtest.h>

#include "tests/tidy/tree.h"

namespace orrery::tidy {
namespace {

// These files read text whose wording is not Orrery's to change.
constexpr auto kTextParsers = std::to_array<std::string_view>({
    // What etcd, etcdctl and gRPC print.
    "core/base/uncoded_errors.h",
    "core/tools/cli/mirror/compare_with_etcd.cc",
    "core/tools/real_etcd/confirm/member_log.cc",
    "core/tools/real_etcd/confirm/real_client.cc",
    "core/tools/real_etcd/mirror/real_cluster_client.cc",
    "core/tools/serve/etcd/startup_log_messages.cc",
    "core/debugger/script/console/shell/pasted_output.cc",
    "core/debugger/script/console/shell/pasted_results.cc",
    "core/debugger/script/console/shell/shell.cc",
    // What compilers and students' programs print.
    "core/tools/cli/own_raft/debuggers.cc",
    "core/tools/course/function_grader/compiler.cc",
    "core/tools/course/function_grader/memory_errors.cc",
    "core/sim/external_node/crash_cause.cc",
    "core/sim/invariants/program_diagnostics.cc",
    // Source files and labs.
    "core/tools/course/function_grader/exercise_source.cc",
    "core/tools/course/gradebook/submissions.cc",
    "core/tools/course/lab_review.cc",
    "core/debugger/source/source_file.cc",
    // Stored formats.
    "core/sim/client/external_client_text.cc",
});

// `before` and `after` are the code around a literal, in which other literals are blank.
bool is_compared(const std::string& before, const std::string& after) {
  // etcd_says() builds an error, and compares nothing.
  static const std::regex opens(
      R"(([=!]= *(std::string(_view)?\()?|\.(starts_with|ends_with|r?find|contains|compare)\()"
      R"(|\b(is_one_of|contains|mentions|(?!etcd_)\w+_says|strcmp|strstr)\(([^();]|\([^()]*\))*) *$)");
  static const std::regex closes(R"(^(sv|s|_s)? *[=!]=)");
  // The compiler checks the name of an invariant.
  if (after.starts_with("_invariant")) return false;
  return std::regex_search(before, opens) || std::regex_search(after, closes);
}

// Spares most lines the slow regular expressions.
bool may_compare(const File& file, std::size_t line) {
  constexpr std::array kSigns{"==",        "!=",       "_with(",     "find(",
                              "contains(", "compare(", "is_one_of(", "mentions(",
                              "_says(",    "strcmp(",  "strstr("};
  const std::string code = (line == 0 ? "" : file.code[line - 1]) + file.code[line];
  return std::ranges::any_of(kSigns,
                             [&](const char* one) { return code.find(one) != std::string::npos; });
}

// The indexes of the lines that compare with a literal of several words.
std::vector<std::size_t> compared_phrases(const File& file) {
  static const std::regex literal(R"('\\?"'|"([^"\\]|\\.)*"|//.*)");
  static const std::regex phrase("[A-Za-z]{2}[,:;.]? (a )?[A-Za-z]{2}");
  std::vector<std::size_t> out;
  for (std::size_t i = 0; i < file.lines.size(); ++i) {
    const std::string& line = file.lines[i];
    if (line.find('"') == std::string::npos || !may_compare(file, i)) continue;
    for (std::sregex_iterator one(line.begin(), line.end(), literal), end; one != end; ++one) {
      const std::string found = one->str();
      if (!found.starts_with('"') || !std::regex_search(found, phrase)) continue;
      const auto at = static_cast<std::size_t>(one->position());
      // A literal at the end of the previous line is blank too, and must not look like a line break after `==`.
      const bool continues = i > 0 && !file.lines[i - 1].ends_with('"');
      if (is_compared((continues ? file.code[i - 1] : "") + file.code[i].substr(0, at),
                      one->suffix()))
        out.push_back(i);
    }
  }
  return out;
}

TEST(Wording, TheLintCheckFindsComparisonsButNotOtherUsesOfASentence) {
  const auto finds = [](const std::vector<std::string>& lines) {
    return !compared_phrases({.path = "a.cc", .lines = lines, .code = lines}).empty();
  };
  for (const char* line :
       {R"(if (why == "no leader"))", R"("no leader" != why)", R"(why.ends_with("is down"))",
        R"(why.find(" not in"))", R"(is_one_of(f(why), {"up", "not up"}))"}) {
    EXPECT_TRUE(finds({line})) << line;
  }
  EXPECT_TRUE(finds({"why ==", R"(    "no leader";)"}));
  for (const char* line :
       {R"(kind == "no-leader")", R"(why = "no leader";)", R"(// why == "no leader")",
        R"(name == "Election Safety"_invariant)", R"(a == b ? "is up" : "is down")"}) {
    EXPECT_FALSE(finds({line})) << line;
  }
}

TEST(Wording, OnlyTheListedParsersCompareWithSeveralWords) {
  for (const File& file : files()) {
    if (!file.is_code() || !(file.in("core") || file.in("gui"))) continue;
    if (std::ranges::count(kTextParsers, file.path) > 0) continue;
    for (const std::size_t line : compared_phrases(file))
      ADD_FAILURE() << place(file, line) << ": give this fact a type: " << file.lines[line];
  }
  for (const std::string_view path : kTextParsers) EXPECT_TRUE(exists(path)) << path;
}

}  // namespace
}  // namespace orrery::tidy
