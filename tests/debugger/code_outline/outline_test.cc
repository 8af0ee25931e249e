// Tests the reader that adds probes, on C++ in several styles and on the member's own files.
#include "debugger/code_outline/outline.h"

#include <algorithm>
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "debugger/code_outline/probed_copy.h"
#include "debugger/source/embedded_sources.h"

namespace orrery::code_outline {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

std::string with_probes(std::string_view code) {
  return probed_copy("a.cc", code, outline_of("a.cc", code));
}

std::vector<std::string> function_names(std::string_view code) {
  std::vector<std::string> names;
  for (const FunctionOutline& one : outline_of("a.cc", code).functions) names.push_back(one.name);
  return names;
}

TEST(Outline, FindsFunctionsWhereverTheyAreWritten) {
  EXPECT_THAT(function_names(R"(
namespace a { struct B final : C<int> {
  B() : x_{1}, y_(2) { f(); }
  template <class T = int> std::function<void(T)> get() const noexcept { return {}; }
  int x_{3};
}; }
static auto
late(int n)
  -> int
{
  const auto twice = [&](int m) { g(); return 2 * m; };
  return twice(n);
}
const Table kTable{{1, 2}};
void declared(int);
)"),
              ElementsAre("B::B", "B::get", "late", "twice"));
}

TEST(Outline, BracketsInCommentsAndLiteralsDoNotCount) {
  EXPECT_THAT(function_names("void f() { g('{', \"}\\\"\", R\"x(}\")x\", 1'000); /* { */ // {\n}"),
              ElementsAre("f"));
}

TEST(Outline, AFunctionThatItCannotFollowKeepsItsTextAndGetsANoticeWithTheCause) {
  for (const auto& [body, cause] : std::vector<std::pair<std::string, std::string>>{
           {"FOR_EACH(x) if (x) g();", "the macro FOR_EACH in line 4"},
           {"if (a) dbg(1)\n b = 2;", "the macro dbg in line 4"},
           {"if (a) outer;", "the macro outer in line 4"},
           {"if (a) TRACE\n b = 2;", "the macro TRACE in line 4"},
           {"#if A\n g();\n#endif\n", "the preprocessor directive in line 4"},
           {"g()\n return;", "the statement in line 4 does not end in a semicolon"},
           {"if (a) g(); else", "the statement in line 4 is incomplete"}}) {
    const std::string code =
        "#define outer dbg(1)\n#define dbg(x) g(x);\nvoid f() {\n" + body + "}\nvoid h() { g(); }";
    EXPECT_THAT(with_probes(code), HasSubstr("void f() {\n" + body + "}\nvoid h() { static"));
    EXPECT_THAT(probe_notices("a.cc", outline_of("a.cc", code)),
                HasSubstr("a.cc:4: note: the debugger will not step through f, because " + cause));
  }
}

TEST(Outline, AMacroWithinOneStatementCostsNoProbes) {
  const std::string code =
      "#define LOG(x) do { g(#x); } while (0)\n#define MAX 3\nvoid f() { if (a) LOG(MAX); assert(b "
      "< INT_MAX); }";
  EXPECT_EQ(outline_of("a.cc", code).statements.size(), 3U);
}

TEST(Outline, NoPrefixOfAFileMakesItFail) {
  const auto file = std::ranges::find(debugger::embedded_sources(), "core/cluster/raft/reads.cc",
                                      &debugger::EmbeddedSource::path);
  ASSERT_NE(file, debugger::embedded_sources().end());
  for (std::size_t size = 0; size < file->text.size(); ++size) {
    for (const char* end : {"", "}", "}}", ")}}"}) {
      const std::string code = std::string(file->text.substr(0, size)) + end;
      EXPECT_GE(with_probes(code).size(), code.size());
    }
  }
}

TEST(Outline, AConditionIsNotTakenForADeclaration) {
  EXPECT_THAT(with_probes("void f() { if (a && b) g(); while (c & d) g(); ok && h(n); }"),
              Not(HasSubstr("LOCAL")));
  EXPECT_THAT(with_probes("void f() { if (auto* p = g()) h(); }"), HasSubstr("LOCAL(0, p"));
}

TEST(Outline, EveryFunctionOfTheMemberIsUnderstoodAndNoLineMoves) {
  for (const debugger::EmbeddedSource& one : debugger::embedded_sources()) {
    Outline outline = outline_of(one.path, one.text);
    EXPECT_EQ(one.has_probes ? probe_notices(one.path, outline) : "", "");
    outline.leading_names.clear();  // their checks follow the last line
    const std::string copy = probed_copy(one.path, one.text, outline);
    EXPECT_EQ(std::ranges::count(copy.substr(copy.find("#line 1")), '\n'),
              std::ranges::count(one.text, '\n') + 1)
        << one.path;
  }
}

}  // namespace
}  // namespace orrery::code_outline
