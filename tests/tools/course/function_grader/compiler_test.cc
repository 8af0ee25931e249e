// Tests how compiler errors are presented to a student.
#include "course/function_grader/compiler.h"

#include <gtest/gtest.h>

namespace orrery::course::function_grader {
namespace {

constexpr std::string_view kSource = "int one() {\n  return 1\n}\n";

TEST(FirstError, ReportsTheLineNumberMessageAndSourceLineOfTheFirstCompilerError) {
  const std::string error_text = first_error(
      "/tmp/vote.cc: In function 'int one()':\n"
      "/tmp/vote.cc:2:11: error: expected ';' before '}' token\n"
      "/tmp/vote.cc:3:1: error: another one\n",
      "vote.cc", kSource);

  EXPECT_EQ(error_text, "2: expected ';' before '}' token\n    return 1");
}

TEST(FirstError, AnErrorInAHeaderIsReportedAtTheIncludingLine) {
  const std::string error_text = first_error(
      "vote.cc:1:5:   required from here\n"
      "/usr/include/c++/12/bits/stl_algo.h:100:9: error: no match for 'operator<'\n",
      "vote.cc", kSource);

  EXPECT_EQ(error_text, "1: no match for 'operator<'\n  int one() {");
}

}  // namespace
}  // namespace orrery::course::function_grader
