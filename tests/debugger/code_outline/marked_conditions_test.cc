// Tests the reader of the /// comments, and the cut that gives an exercise's function an object of its own.
#include "debugger/code_outline/marked_conditions.h"

#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "debugger/code_outline/cut_functions.h"
#include "debugger/code_outline/probed_copy.h"

namespace orrery::code_outline {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

MarkedConditions marks_in_function(const std::string& body) {
  return marked_conditions_in("bool f() {\n" + body + "\n}");
}

// The operands that the probes of the body would record.
std::vector<std::string> operands_in(const std::string& body) {
  std::vector<std::string> out;
  for (const Insertion& probe : marks_in_function(body).probes) {
    if (probe.code.find("operand(") == std::string::npos) continue;
    const std::size_t open = probe.code.find('"') + 1;
    out.push_back(probe.code.substr(open, probe.code.rfind('"') - open));
  }
  return out;
}

TEST(MarkedConditions, ASentenceSaysItsConditionOrTheOppositeOfARefusal) {
  const auto marks = marks_in_function(
      "/// True if the log\n/// is long. It has `size` entries.\nif (a >\n b) g();\n"
      "/// Go on only if the `lease` exists.\nif (!has(lease)) return false;\n"
      "/// Go on only if the term is ours.\nif (!by_rule(SafetyRule::CommitOwnTerm, a == b)) "
      "return false;\n"
      "/// True if all is well.\nreturn ok;");
  ASSERT_EQ(marks.conditions.size(), 4U);
  EXPECT_TRUE(marks.problems.empty());
  const auto is = [](const char* sentence, const char* code, unsigned first, unsigned last,
                     std::optional<bool> branches) {
    return testing::FieldsAre(sentence, code, first, last, branches);
  };
  EXPECT_THAT(marks.conditions, ElementsAre(is("the log is long", "a>b", 4, 5, true),
                                            is("the lease exists", "!(!has(lease))", 7, 7, false),
                                            is("the term is ours", "a==b", 9, 9, false),
                                            is("all is well", "ok", 11, 11, std::nullopt)));
}

TEST(MarkedConditions, OperandsAreWhatAConditionComparesOrPassesOn) {
  EXPECT_THAT(
      operands_in("/// True if x.\nreturn p != nullptr && (p->term >= log.last() + 1 || !is_new);"),
      ElementsAre("p", "p->term", "log.last() + 1", "is_new"));
  EXPECT_THAT(
      operands_in("/// True if x.\nconst bool a = log.has({m.term, m.index}, 3) && get_if<T>(v);"),
      ElementsAre("m.term", "m.index", "v"));
  EXPECT_THAT(operands_in("/// True if x.\nif (kind == Kind::Put) g();"), ElementsAre("kind"));
}

TEST(MarkedConditions, ACommentThatBecomesNoProbeIsAProblem) {
  for (const char* body :
       {"/// True if x.\ng();", "/// Go on only if x.\nreturn a;", "/// It is so.\nif (a) g();",
        "if (a) g();  /// True if x.\nreturn a;", "/// Bug #1: x.\nif (a) g();",
        "/// True if x.\nif (auto a = g()) h();", "if (a) {\n/// True if x.\n} else if (b) {\n}",
        "return by_rule(SafetyRule::CommitOwnTerm, a);"}) {
    EXPECT_EQ(marks_in_function(body).problems.size(), 1U) << body;
  }
}

TEST(MarkedConditions, ABugsValuesAreEvaluatedOnlyWhileItIsOn) {
  const std::string code = "void f() {\n/// Bug #1: `key` is lost.\nif (!has_bug(Bug::A)) g();\n}";
  EXPECT_THAT(probed_copy("a.cc", code, {}, marked_conditions_in(code).probes),
              HasSubstr("if (!(has_bug(Bug::A) && ::orrery::switches::bug_line_sees({"));
}

TEST(CutFunctions, BothPartsKeepTheirLinesAndShareOnlyPrivateHelpers) {
  const std::string code =
      "namespace {\nint helper() {\n  return 1;\n}\n}\nint Log::cut() {\n  return 2;\n}\nint "
      "other() { return 3; }\n";
  const CutRequest request{code, code, {"Log::cut"}};
  EXPECT_EQ(without_functions(request),
            "namespace {\nint helper() {\n  return 1;\n}\n}\n\n\n\nint other() { return 3; }\n");
  EXPECT_THAT(with_only_functions(request), HasSubstr("return 1;\n}\n}\nint Log::cut() {"));
  EXPECT_THAT(with_only_functions(request), Not(HasSubstr("other")));
  EXPECT_THAT(missing_functions({code, code, {"Log::cut", "cut"}}), ElementsAre("cut"));
}

}  // namespace
}  // namespace orrery::code_outline
