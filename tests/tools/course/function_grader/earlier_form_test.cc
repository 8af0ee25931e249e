// Tests the conversion of stored files of an earlier form. The folder earlier_forms has whole solutions of that form.
#include "course/function_grader/earlier_form.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "course/function_grader/bridge/runner.h"
#include "course/function_grader/submission.h"
#include "platform/files.h"
#include "platform/temp_directory.h"
#include "sim/student_function.h"
#include "source_dir.h"

namespace orrery::course::function_grader {
namespace {

std::string earlier_solution(const std::string& task) {
  return platform::read_file(std::string(ORRERY_SOURCE_DIR) +
                             "/tests/tools/course/function_grader/earlier_forms/" + task +
                             ".cc.txt")
      .value();
}

TEST(EarlierForm, ParametersAndTheirArgumentsGoWhateverTheyAreCalled) {
  EXPECT_EQ(
      in_todays_form(
          "void h(Guards const& t, int a);\n"
          "void f(int a, const mvcc::Rules& /*rules*/,\n"
          "       [[maybe_unused]] const orrery::Guards& g) { h(g, a); send(a, g); k(Guards()); }"),
      "void h( int a);\nvoid f(int a /*rules*/\n) { h( a); send(a); k(); }");
}

TEST(EarlierForm, OtherUsesGetAStandIn) {
  EXPECT_EQ(in_todays_form(
                "bool f(const Guards& g) { (void)g; return g(a, \"\") && io.guards.rule(r); }"),
            "#include \"course/function_grader/earlier_names.h\"\n"
            "bool f() { (void)::orrery::EarlierParameter(); return ::orrery::EarlierParameter()(a, "
            "\"\") && "
            "::orrery::EarlierParameter().rule(r); }");
}

TEST(EarlierForm, AFileOfTodaysFormStaysAsItIs) {
  for (const char* source :
       {"struct Rules {};\nint f(const Rules& rules) { return g(rules); }",
        "// Guards\nint f(int guards) { return g(guards, \"Rules\"); }", "f(const Guards& g", ""}) {
    EXPECT_EQ(in_todays_form(source), source);
  }
}

TEST(EarlierForm, ANewSubmissionIsNotConverted) {
  const platform::TempDirectory scratch;
  const auto program = Executable::make(*find_task("survivors"), "survivors.cc",
                                        earlier_solution("survivors"), scratch.folder(), {});
  ASSERT_FALSE(program);
  EXPECT_THAT(program.error().detail, testing::StartsWith("survivors.cc:6: "));
  EXPECT_THAT(program.error().detail, testing::HasSubstr("current starter code"));
}

TEST(EarlierForm, ASavedRunsFunctionIsConvertedAndKeepsItsLines) {
  const auto function = build_function("restore_index.cc", earlier_solution("restore_index"));
  ASSERT_TRUE(function) << function.error().detail;
  EXPECT_EQ((*function)->line, 8U);
}

class EarlierSolution : public testing::TestWithParam<const char*> {};

TEST_P(EarlierSolution, KeepsItsPointsOnceConverted) {
  const Task& task = *find_task(GetParam());
  const platform::TempDirectory scratch;
  const auto program = Executable::make(
      task, task.file(), in_todays_form(earlier_solution(GetParam())), scratch.folder(), {});
  ASSERT_TRUE(program) << program.error().detail;
  for (const LostRule& lost : program->grade().lost) ADD_FAILURE() << lost.rule << ": " << lost.why;
}

INSTANTIATE_TEST_SUITE_P(Tasks, EarlierSolution,
                         testing::Values("vote", "catch_up", "survivors", "restore_index",
                                         "save_index"),
                         [](const auto& one) { return std::string(one.param); });

}  // namespace
}  // namespace orrery::course::function_grader
