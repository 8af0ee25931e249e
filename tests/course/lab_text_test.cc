// Checks what every lab offers its student: a view for each part, tasks that need few steps, and a closing review.
#include <algorithm>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "base/text.h"
#include "course/command_tokens.h"
#include "course/lab_catalog.h"
#include "course/lab_progress.h"
#include "course/lab_review.h"
#include "platform/files.h"
#include "script/language/parser.h"
#include "source_dir.h"

namespace orrery::course {
namespace {

constexpr int kMostPresses = 15;

// Follows a part's reference solution as a student would. It types a command that advances time only if the task
// offers that command, and otherwise presses Step.
class SteppingStudent {
 public:
  explicit SteppingStudent(LabProgress& course) : course_(course), task_(run().task_words()) {}

  void follow(const script::Command& command) {
    std::string line = script::to_text(command.body);
    if (line.starts_with("quietly ")) line.erase(0, line.find(' ') + 1);
    const std::string verb(first_word(line));
    if (verb == "until") return wait_for(line);
    if (is_one_of(verb, {"goal", "expect", "reveal"})) return;
    if (!is_one_of(verb, {"settle", "run"}) || offers_to_run()) return type(line);
    LabProgress ahead = course_;
    ahead.session().execute(command, line);
    const std::size_t end = ahead.session().interpreter().timeline().position();
    while (!course_.is_reached() && run().timeline().position() < end && press()) continue;
  }

  int presses() const { return presses_; }

 private:
  script::Interpreter& run() { return course_.session().interpreter(); }
  bool offers(const std::string& start) const { return task_.find(start) != std::string::npos; }
  bool offers_to_run() const {
    return offers("`settle`") || offers("`run ") || offers("`quietly run ");
  }

  void type(const std::string& line) {
    course_.session().execute(*script::parse_command_text("", line), line);
  }

  // Gives up well above the limit, so that a failure reports roughly how far off the task is.
  bool press() {
    type("step story");
    return ++presses_ < 20 * kMostPresses;
  }

  // `settle` and `run` overshoot, so they replace an `until` only if the task does not ask the student to step.
  void wait_for(const std::string& line) {
    const auto until = script::parse_command_text("", line);
    const script::Expression condition =
        script::arguments_of(until->body, "until")->expression("CONDITION");
    const bool must_step = offers("`step`") || offers("`step event`");
    if (offers("`until " + script::to_text(condition)) ||
        (!must_step && (offers("`until ") || offers_to_run()))) {
      return type(line);
    }
    while (!course_.holds(condition) && press()) continue;
  }

  LabProgress& course_;
  std::string task_;
  int presses_ = 0;
};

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

TEST_P(LabText, EveryPartHasAValidInitialViewAndNeedsFewPressesOfStep) {
  LabProgress course = *LabProgress::open(lab_.folder);
  const ScriptPlayer play = *ScriptPlayer::open(lab_.scenario());
  const auto commands = commands_of(play.script());
  for (std::size_t i = 0; i < course.parts().size(); ++i) {
    SCOPED_TRACE(text("{} part {}", lab_.name, i + 1));
    ASSERT_TRUE(course.begin(i, [](const LabScene&) {}));
    expect_focus_exists(course);
    const Part& part = course.parts()[i];
    SteppingStudent student(course);
    for (std::size_t at = part.turn; at < part.end; ++at) student.follow(*commands[at]);
    RecordProperty(text("presses_{}", i + 1), student.presses());
    EXPECT_LE(student.presses(), kMostPresses);
    EXPECT_TRUE(part.goals.empty() || course.is_reached()) << course.left_undone();
  }
}

TEST_P(LabText, EndsWithKeyTermsAndTwoExamQuestions) {
  const std::vector<std::string> review = review_in(*platform::read_file(lab_.text()));
  ASSERT_GE(review.size(), 7U);
  EXPECT_EQ(review.front(), "Key terms:");
  EXPECT_EQ(review[review.size() - 4], "Exam questions:");
  EXPECT_TRUE(review.back().starts_with("2. ")) << review.back();
}

// The choices of a question are shuffled, so none may refer to its neighbors.
TEST_P(LabText, NoChoiceRefersToAnotherChoice) {
  const std::string scenario = *platform::read_file(lab_.scenario());
  for (const char* start : {"\n* those ", "\n* these ", "\n* the above"}) {
    EXPECT_EQ(scenario.find(start), std::string::npos) << lab_.name << ":" << start;
  }
}

INSTANTIATE_TEST_SUITE_P(Labs, LabText, testing::Range(1, 30), testing::PrintToStringParamName());

TEST(LabReview, JoinsWrappedLinesAndDropsMarkup) {
  EXPECT_EQ(review_in("# Lab\n\n## Key terms\n\n- **WAL**: the write-ahead\n  log.\n- b\n\n## "
                      "Exam\n1. Why?\n2. How?\n"),
            (std::vector<std::string>{"Key terms:", "- WAL: the write-ahead log.", "- b",
                                      "Exam:", "1. Why?", "2. How?"}));
  EXPECT_TRUE(review_in("# Lab\n\n## Part 1: a put\n").empty());
}

TEST(LabFocus, APartsInitialViewIsReadFromTheLabScript) {
  const LabProgress course = *LabProgress::open(ORRERY_SOURCE_DIR "/labs/05-commit-rule");
  EXPECT_EQ(course.parts()[1].focus,
            (LabInitialView{.view = "raft-logs", .member = 1, .entry = 7}));
  EXPECT_EQ(LabProgress::open(ORRERY_SOURCE_DIR "/labs/03-voting")->parts()[0].focus,
            LabInitialView());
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
  const auto wrong = script::read_script("t", "ask Who?\n+ a\n- b\n~ Which? | x\n");
  ASSERT_FALSE(wrong);
  EXPECT_NE(wrong.error().detail.find("expected the question and 2 choices"), std::string::npos);
}

}  // namespace
}  // namespace orrery::course
