// Tests the folding of the Source layout, on small examples and on every file of core/cluster.
#include "debugger/plain_code/plain_code.h"

#include <algorithm>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "base/safety_rules.h"
#include "base/strings/split.h"
#include "base/switches/bugs.h"
#include "base/text.h"
#include "debugger/plain_code/excerpt.h"
#include "debugger/plain_code/source_tokens.h"
#include "tests/tidy/tree.h"

namespace orrery::plain_code {
namespace {

FoldOptions without_bugs() {
  return {.behavior = server::resolve_behavior({}, {})};
}

FoldOptions with_all_bugs() {
  server::BugSet bugs;
  for (std::size_t i = 0; i < server::bug_table().size(); ++i)
    bugs.add(static_cast<server::Bug>(i));
  return {.behavior = server::resolve_behavior({}, bugs)};
}

// One text line for each line, with its number, and `+` or `-` for each closed or open marker.
std::string listing(const std::vector<PlainLine>& lines) {
  std::string out;
  for (const PlainLine& line : lines) {
    out += text("{}|{}", line.first_line, line.code);
    for (const FoldMarker& marker : line.markers) out += marker.is_open ? "[-]" : "[+]";
    out += '\n';
  }
  return out;
}

std::string plain(std::string_view body, const FoldOptions& options = without_bugs()) {
  const std::string function = text("void f() {{\n{}}}", body);
  std::vector<PlainLine> lines = folded(lines_in(function), options);
  return listing({lines.begin() + 1, lines.end() - 1});
}

std::vector<const tidy::File*> cluster_files() {
  std::vector<const tidy::File*> out;
  for (const tidy::File& file : tidy::files()) {
    if (file.is_code() && file.in("core/cluster")) out.push_back(&file);
  }
  return out;
}

std::vector<std::string_view> lines_of(const tidy::File& file) {
  return {file.lines.begin(), file.lines.end()};
}

TEST(PlainCode, ARuleAroundAConditionIsStrippedToTheBareCondition) {
  EXPECT_EQ(plain("  const bool x = by_rule(\n      SafetyRule::CommitOwnTerm, a == b);\n"),
            "2|  const bool x = a == b;\n");
}

Statements statements_in(std::string_view body, bool has_rule = true) {
  server::Behavior behavior = server::resolve_behavior({}, {});
  behavior.omitted_rules.set(SafetyRule::CommitOwnTerm, !has_rule);
  return compared(lines_in(text("void f() {{\n{}}}", body)), 1, without_bugs().behavior, behavior);
}

std::string diff_text(const Statements& all) {
  std::string out;
  for (const Statement& one : all)
    out += text("{}{}\n", " -+"[static_cast<std::size_t>(one.edit)], typeset(one, 80).front());
  return out;
}

TEST(CodeExcerpt, ARuleThatIsOffRemovesOrReplacesItsStatement) {
  constexpr std::string_view kBody =
      "  const bool x = by_rule(SafetyRule::CommitOwnTerm,\n      a < b);\n"
      "  if (!by_rule(SafetyRule::CommitOwnTerm, a == b)) {\n    return;\n  }\n";
  EXPECT_EQ(diff_text(statements_in(kBody, false)),
            " void f() {\n-  const bool x = a < b;\n-  if (a != b) return;\n+  const bool x = "
            "true;\n }\n");
}

TEST(CodeExcerpt, LeavesNoEmptyBody) {
  EXPECT_EQ(diff_text(statements_in("  if (a) {\n    say(b);\n  }\n  g();\n")),
            " void f() {\n   g();\n }\n");
}

TEST(CodeExcerpt, KeepsTheBlocksBetweenItsStatements) {
  const Statements all = statements_in("  a();\n  if (b) {\n    c();\n  } else {\n    d();\n  }\n");
  EXPECT_EQ(diff_text(excerpt_of(all, {5})), " d();\n");
  EXPECT_EQ(diff_text(excerpt_of(all, {1, 5})),
            " a();\n if (b) {\n   // ...\n } else {\n   d();\n }\n");
}

TEST(CodeExcerpt, BreaksALongStatementAfterItsCondition) {
  EXPECT_EQ(joined(typeset({.code = "if (first(a, b) && second) return g(a, b);"}, 40), "\n"),
            "if (first(a, b) && second)\n    return g(a, b);");
}

TEST(PlainCode, ParenthesesStayWhereTheyChangeTheMeaning) {
  EXPECT_EQ(plain("  x = !by_rule(SafetyRule::CommitOwnTerm, a > b);\n"), "2|  x = a <= b;\n");
  EXPECT_EQ(plain("  x = !by_rule(SafetyRule::CommitOwnTerm, a > b || c);\n"),
            "2|  x = !(a > b || c);\n");
  EXPECT_EQ(plain("  x = !by_rule(SafetyRule::CommitOwnTerm, a.empty());\n"),
            "2|  x = !a.empty();\n");
  EXPECT_EQ(plain("  x = !by_rule(SafetyRule::CommitOwnTerm, !a);\n"), "2|  x = a;\n");
  EXPECT_EQ(plain("  x = c && by_rule(SafetyRule::CommitOwnTerm, a || b);\n"),
            "2|  x = c && (a || b);\n");
  EXPECT_EQ(plain("  x = c || by_rule(SafetyRule::CommitOwnTerm, a && b);\n"),
            "2|  x = c || a && b;\n");
}

TEST(PlainCode, TheCodeOfADisabledBugIsFoldedWithItsCommentAndCanBeExpanded) {
  const std::string code =
      "  // With the bug, half is written.\n"
      "  if (context.has_bug(Bug::TxnEndBeforePanic) && a) {\n"
      "    bug_write_half();\n"
      "  }\n"
      "  stop();\n";
  EXPECT_EQ(plain(code), "2|  [+]\n6|  stop();\n");
  FoldOptions opened = without_bugs();
  opened.opened = {3};
  EXPECT_TRUE(plain(code, opened).find("&& a) {[-]\n4|    bug_write_half();") != std::string::npos);
  FoldOptions looked_at = without_bugs();
  looked_at.shown_line = 4;
  EXPECT_EQ(plain(code, looked_at), plain(code, with_all_bugs()));
}

TEST(PlainCode, TheCodeBeforeACorrectionLeavesNoMarkerUnlessAnOldRunIsShown) {
  const std::string code =
      "  a();\n"
      "  if (!context.has_correction(Correction::HeaderHasAppliedTerm)) old();\n"
      "  if (context.has_correction(Correction::JoinChecksCluster)) check();\n";
  EXPECT_EQ(plain(code), "2|  a();\n4|  check();\n");
  FoldOptions old_run = without_bugs();
  old_run.behavior.corrections = {};
  EXPECT_EQ(plain(code, old_run), "2|  a();\n3|  old();[+]\n4|  [+]\n");
}

TEST(PlainCode, OnlyTheBranchTakenWithBugsOffAndRulesOnIsShown) {
  EXPECT_EQ(
      plain("  if (has_bug(Bug::TxnEndBeforePanic)) {\n    a();\n  } else {\n    b();\n  }\n"),
      "2|  [+]\n5|  b();\n");
  EXPECT_EQ(plain("  if (!has_bug(Bug::TxnEndBeforePanic)) return a;\n  b();\n  return c;\n"),
            "2|  return a;[+]\n");
  EXPECT_EQ(plain("  if (has_bug(Bug::TxnEndBeforePanic) || a) b();\n"), "2|  if (a) b();[+]\n");
  EXPECT_EQ(plain("  if (a) {\n    b();\n  } else if (has_bug(Bug::TxnEndBeforePanic)) {\n"
                  "    c();\n  } else {\n    d();\n  }\n"),
            "2|  if (a) {\n3|    b();\n4|  } else {[+]\n7|    d();\n8|  }\n");
  EXPECT_EQ(plain("  x = follows(SafetyRule::CommitQuorum)\n      ? a(b, c)\n      : d;\n"),
            "2|  x = a(b, c);[+]\n");
}

TEST(PlainCode, TheCommentAboveAFoldedBranchStaysOnlyIfItGivesARulesReason) {
  const auto keeps_comment_above = [](std::string_view condition) {
    return plain(text("  // Reason.\n  if ({}) return;\n  b();\n", condition)).find("Reason") !=
           std::string::npos;
  };
  EXPECT_TRUE(keeps_comment_above("!follows(SafetyRule::SaveConsistentIndex)"));
  EXPECT_FALSE(keeps_comment_above("has_bug(Bug::TxnEndBeforePanic)"));
}

TEST(PlainCode, TheCheckOfADisabledSafetyRuleIsShownAsWritten) {
  FoldOptions options = without_bugs();
  options.behavior.omitted_rules.set(SafetyRule::CommitOwnTerm, true);
  const std::string line = "  x = by_rule(SafetyRule::CommitOwnTerm, a == b);\n";
  EXPECT_EQ(plain(line, options), "2|" + line);
}

TEST(PlainCode, CommentsAreRewrappedToTheWidthButDiagramsAreNot) {
  const std::string full = "  // " + std::string(92, 'a') + " one";
  const std::vector<std::string_view> lines{full, "  // two three", "  // four", "  // a  ->  b"};
  EXPECT_EQ(
      listing(wrapped(as_written(lines), 98)),
      "1|  // " + std::string(92, 'a') + "\n0|  // one two three\n3|  // four\n4|  // a  ->  b\n");
}

// Each folded line must be its own lines of the file with some tokens left out, and no line may be skipped.
void expect_true_to(const tidy::File& file, const std::vector<PlainLine>& lines) {
  unsigned next = 1;
  for (const PlainLine& line : lines) {
    ASSERT_EQ(line.first_line, next) << file.path;
    std::vector<SourceToken> written;
    for (; next <= line.last_line; ++next) {
      std::ranges::copy(tokens_of(file.lines[next - 1]), std::back_inserter(written));
    }
    auto at = written.begin();
    for (const SourceToken& token : tokens_of(line.code)) {
      // A negated comparison has the opposite operator.
      if (token.text.find_first_not_of("=!<>") == std::string_view::npos) continue;
      at = std::ranges::find(at, written.end(), token.text, &SourceToken::text);
      ASSERT_TRUE(at != written.end())
          << tidy::place(file, line.first_line - 1) << ": " << line.code;
      ++at;
    }
  }
  EXPECT_EQ(next, file.lines.size() + 1) << file.path;
}

TEST(PlainCode, FoldingKeepsTheOriginalLineNumbersInEveryClusterSourceFile) {
  ASSERT_GT(cluster_files().size(), 200U);
  for (const tidy::File* file : cluster_files()) {
    expect_true_to(*file, folded(lines_of(*file), without_bugs()));
    expect_true_to(*file, folded(lines_of(*file), with_all_bugs()));
  }
}

// Opening a marker can reveal further ones.
std::vector<PlainLine> unfolded(const tidy::File& file, FoldOptions options) {
  for (;;) {
    std::vector<PlainLine> lines = folded(lines_of(file), options);
    const std::size_t before = options.opened.size();
    for (const PlainLine& line : lines) {
      for (const FoldMarker& marker : line.markers) options.opened.insert(marker.line);
    }
    if (options.opened.size() == before) return lines;
  }
}

TEST(PlainCode, ExpandingEveryFoldRestoresAllLinesExceptTracingCallsAndCorrections) {
  for (const tidy::File* file : cluster_files()) {
    for (const PlainLine& line : unfolded(*file, without_bugs())) {
      std::string written = file->lines[line.first_line - 1];
      if (line.first_line == line.last_line && line.code == written) continue;
      // The line may be the rest of a statement that has lost its tracing.
      const unsigned first = std::max(line.first_line, 4U) - 3;
      const auto last = std::min<std::size_t>(line.last_line + 3, file->lines.size());
      for (unsigned at = first; at <= last; ++at) written += file->lines[at - 1];
      const auto has = [&](const char* word) { return written.find(word) != std::string::npos; };
      EXPECT_TRUE(has("by_rule(") || has("note") || has("noting") || has("has_correction"))
          << tidy::place(*file, line.first_line - 1) << ": " << line.code;
    }
  }
}

std::size_t lines_with(const std::vector<PlainLine>& lines, std::string_view needle) {
  return static_cast<std::size_t>(std::ranges::count_if(
      lines, [&](const PlainLine& line) { return line.code.find(needle) != std::string::npos; }));
}

TEST(PlainCode, WithAllBugsOffNoTracingCallOrBugSwitchIsShown) {
  for (const tidy::File* file : cluster_files()) {
    if (file->is_header() || file->in("core/cluster/compat")) continue;
    const std::vector<PlainLine> lines = folded(lines_of(*file), without_bugs());
    for (const char* forbidden :
         {"has_bug(Bug::", "release_does(Change::", "has_correction(Correction::", "by_rule("}) {
      EXPECT_EQ(lines_with(lines, forbidden), 0U) << file->path << ": " << forbidden;
    }
  }
}

TEST(PlainCode, NoSwitchOfTheClientIsShown) {
  std::size_t written = 0;
  for (const tidy::File& file : tidy::files()) {
    if (!file.is_code() || file.is_header() || !file.in("core/sim/client") ||
        file.in("core/sim/client/simple"))
      continue;
    for (const char* one : {"release_does(Change::", "has_correction(Correction::"}) {
      written += lines_with(as_written(lines_of(file)), one);
      EXPECT_EQ(lines_with(folded(lines_of(file), without_bugs()), one), 0U) << file.path;
    }
  }
  EXPECT_GT(written, 20U);
}

TEST(PlainCode, TheCodeOfAnEnabledBugIsNeverFolded) {
  std::size_t shown = 0;
  for (const tidy::File* file : cluster_files()) {
    const std::vector<PlainLine> lines = folded(lines_of(*file), with_all_bugs());
    EXPECT_EQ(lines_with(lines, "has_bug(Bug::"),
              lines_with(as_written(lines_of(*file)), "has_bug(Bug::"))
        << file->path;
    shown += lines_with(lines, "has_bug(Bug::");
  }
  EXPECT_GE(shown, server::bug_table().size());
}

}  // namespace
}  // namespace orrery::plain_code
