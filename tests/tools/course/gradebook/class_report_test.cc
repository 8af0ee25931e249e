// Tests the summary of a class's mistakes and first predictions.
#include "course/gradebook/class_report.h"

#include <gtest/gtest.h>

#include "course/gradebook/plagiarism.h"

namespace orrery::course {
namespace {

CohortRow row_with_part(CohortPart part) {
  // Rows reach the report from other processes.
  return row_in(to_line({.name = "anna", .parts = {std::move(part)}})).value();
}

TEST(ClassReport, TheLinesOfATracebackAreNotMistakesOfTheirOwn) {
  const std::string lost =
      as_reason("A leader is elected (2). n1 exited:\nTraceback\n\n  ~~^^^\nIndexError");

  const std::string report = class_report({row_with_part({.function = "program", .lost = lost})});

  EXPECT_EQ(reasons_in(lost + lost).size(), 2U);
  EXPECT_TRUE(
      report.ends_with("</th></tr>\n<tr><td>program</td><td>1</td><td>A leader is elected "
                       "(2)</td></tr>\n</table>\n"))
      << report;
}

TEST(ClassReport, AMistakeCountsOncePerSubmissionWhicheverMemberItsVariantNames) {
  const std::string report =
      class_report({row_with_part({.lost = "n1 is down. Why.\nn2 is down. Why.\n"}),
                    row_with_part({.lost = "n3 is down. Why.\n"})});

  EXPECT_NE(report.find("<td>2</td><td>n1 is down</td>"), std::string::npos) << report;
  EXPECT_EQ(report.find("n3"), std::string::npos);
}

TEST(ClassReport, FirstPredictionsAreTalliedByChoiceAcrossVariants) {
  const auto predicted = [](const std::string& member, const std::string& answer) {
    return row_with_part({.predictions = {{.question = "Who wins <now>?",
                                           .choices = {"nobody", member + " wins", "all"},
                                           .right = "nobody",
                                           .answer = answer,
                                           .is_right = answer == "nobody"}}});
  };

  const std::string report = class_report({predicted("n1", "n1 wins"), predicted("n2", "n2 wins"),
                                           predicted("n3", "nobody"), predicted("n3", "")});

  EXPECT_NE(report.find("Who wins &lt;now&gt;?"), std::string::npos) << report;
  EXPECT_NE(report.find("1 of 3</td><td><b>2</b>: n1 wins<br></td>"), std::string::npos) << report;
}

TEST(ClassReport, AnAnswerThatIsRightInAnotherVariantSaysWhatWasExpected) {
  const auto answered = [](const std::string& right) {
    return row_with_part({.predictions = {{.question = "How many?",
                                           .choices = {},
                                           .right = right,
                                           .answer = "4",
                                           .is_right = right == "4"}}});
  };

  const std::string report = class_report({answered("4"), answered("5")});

  EXPECT_NE(report.find("<b>1</b>: 4 (in a variant whose answer is: 5)"), std::string::npos)
      << report;
}

TEST(ClassReport, TheCopyCheckStatesItsLimitEvenIfItFindsNothing) {
  const std::vector<CohortRow> rows{{.name = "anna", .code = "1"}, {.name = "ben", .code = "2"}};
  const auto groups = alike_in(rows, "");

  EXPECT_NE(describe_similarities(groups, rows).find("exact copies"), std::string::npos);
  EXPECT_NE(html_of(groups, rows).find("JPlag"), std::string::npos);
  EXPECT_EQ(describe_similarities(groups, {{.name = "anna"}, {.name = "ben"}}), "");
}

}  // namespace
}  // namespace orrery::course
