// Checks that every lab has a view for each part and a closing review.
#include <algorithm>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "base/text.h"
#include "course/lab_catalog.h"
#include "course/lab_progress.h"
#include "course/lab_review.h"
#include "platform/files.h"
#include "platform/temp_directory.h"
#include "script/console/syntax/parser.h"
#include "source_dir.h"

namespace orrery::course {
namespace {

class LabText : public testing::TestWithParam<int> {
 protected:
  const Lab lab_ = *find_lab(std::to_string(GetParam()), labs_in(ORRERY_SOURCE_DIR "/labs"));
};

void expect_focus_exists(LabProgress& course) {
  const auto& focus = course.parts()[course.part()].focus;
  ASSERT_TRUE(focus) << "expected a `focus` line";
  std::string exists = "true";
  if (focus->entry != 0) exists = text("n{}.last >= {}", focus->member, focus->entry);
  if (focus->revision != 0) exists = text("n{}.rev >= {}", focus->member, focus->revision);
  if (!focus->watcher.empty()) exists = text("n{}.watchers > 0", focus->member);
  const std::string line = "expect " + exists;
  EXPECT_FALSE(course.session().execute(*script::parse_command_text("", line), line).error) << line;
}

TEST_P(LabText, EveryPartHasAValidInitialView) {
  LabProgress course = *LabProgress::open(lab_.folder);
  for (std::size_t i = 0; i < course.parts().size(); ++i) {
    SCOPED_TRACE(text("{} part {}", lab_.name, i + 1));
    ASSERT_TRUE(course.begin(i, [](const LabScene&) {}));
    expect_focus_exists(course);
  }
}

TEST_P(LabText, EndsWithKeyTermsAndAtLeastTwoExamQuestions) {
  const std::vector<std::string> review = review_in(*platform::read_file(lab_.text()));
  ASSERT_GE(review.size(), 7U);
  EXPECT_EQ(review.front(), "Key terms:");
  const auto exam = std::ranges::find(review, "Exam questions:");
  EXPECT_TRUE(
      std::any_of(exam, review.end(), [](const auto& one) { return one.starts_with("2. "); }));
}

// A terminal has no mouse, and its `continue` skips the part.
TEST_P(LabText, GivesNoInstructionThatWorksOnlyInTheWindow) {
  const std::string scenario = *platform::read_file(lab_.scenario());
  for (const char* word : {"Click", "click", "Continue", "Point at", "point at", "Drag"})
    EXPECT_EQ(scenario.find(word), std::string::npos) << lab_.name << ": " << word;
}

// The choices of a question are shuffled, so none may refer to its neighbors.
TEST_P(LabText, NoChoiceRefersToAnotherChoice) {
  const std::string scenario = *platform::read_file(lab_.scenario());
  for (const char* start : {"\n* those ", "\n* these ", "\n* the above"}) {
    EXPECT_EQ(scenario.find(start), std::string::npos) << lab_.name << ":" << start;
  }
}

INSTANTIATE_TEST_SUITE_P(Labs, LabText, testing::Range(1, 34), testing::PrintToStringParamName());

TEST(LabReview, JoinsWrappedLinesAndDropsMarkup) {
  EXPECT_EQ(review_in("# Lab\n\n## Key terms\n\n- **WAL**: the write-ahead\n  log.\n- b\n\n## "
                      "Exam\n1. Why?\n2. How?\n"),
            (std::vector<std::string>{"Key terms:", "- WAL: the write-ahead log.", "- b",
                                      "Exam:", "1. Why?", "2. How?"}));
  EXPECT_TRUE(review_in("# Lab\n\n## Part 1: a put\n").empty());
}

TEST(LabFocus, APartsInitialViewIsReadFromTheLabScript) {
  const platform::TempDirectory scratch;
  const std::string file = scratch.folder() + "/focus.crank";
  ASSERT_TRUE(platform::write_file(file,
                                   "cluster 3\nfocus stage\ntask Look.\n\n# Part 2\nfocus "
                                   "raft-logs n1 --entry=2\ntask Look.\n"));
  const LabProgress course = LabProgress::open(file).value();
  EXPECT_EQ(course.parts()[0].focus, LabInitialView());
  EXPECT_EQ(course.parts()[1].focus,
            (LabInitialView{.view = "raft-logs", .member = 1, .entry = 2}));
}

TEST(LabFocus, TheFocusCommandRejectsUnknownViewsAndInvalidSelections) {
  for (const char* line :
       {"focus logs", "focus raft-logs --entry=7", "focus revisions n1 --revision=3",
        "focus watchers n1 --entry=1 --watcher=s1/0"}) {
    EXPECT_FALSE(script::parse_command_text("", line)) << line;
  }
}

TEST(RewordedQuestion, NeedsOneOriginalChoiceForEachChoice) {
  EXPECT_TRUE(script::read_script("t", "ask Who?\n+ a\n- b\n~ Which? | x | y\n"));
  const auto invalid = script::read_script("t", "ask Who?\n+ a\n- b\n~ Which? | x\n");
  ASSERT_FALSE(invalid);
  EXPECT_NE(invalid.error().detail.find("expected the question and 2 choices"), std::string::npos);
}

}  // namespace
}  // namespace orrery::course
