// Tests that the student copy of each built-in lab has no answers, and is otherwise the same lab.
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "course/authoring/starter_package.h"
#include "course/task_starts.h"
#include "platform/temp_directory.h"
#include "source_dir.h"

namespace orrery::course {
namespace {

void expect_no_answers(const std::vector<SeenQuestion>& questions) {
  for (const SeenQuestion& one : questions) {
    EXPECT_FALSE(one.ask.is_revealed()) << one.ask.question;
    EXPECT_TRUE(one.ask.conditions.empty()) << one.ask.question;
    EXPECT_EQ(one.ask.explanation, "");
  }
}

class StudentCopy : public testing::TestWithParam<int> {};

TEST_P(StudentCopy, HasTheSameClustersAndQuestionsButNoAnswers) {
  const Lab lab = find_lab(std::to_string(GetParam()), labs_in(ORRERY_SOURCE_DIR "/labs")).value();
  const platform::TempDirectory scratch;
  ASSERT_TRUE(FolderOrZip::named(scratch.folder())->write(starter_of(lab, "").value()));
  TaskStarts copy(LabProgress::open(scratch.folder()).value());
  TaskStarts original(LabProgress::open(lab.folder).value());

  for (std::size_t part = 0; part < original.lab().parts().size(); ++part) {
    bool is_computed = false;  // `blame` and `sweep` are answered by replaying the setup
    auto given = copy.of(part, [&](const LabScene& scene, script::Interpreter&) {
      is_computed = is_computed || is_command(scene.command.body, {"blame", "sweep"});
    });
    auto whole = original.of(part);
    ASSERT_TRUE(given && whole) << part;
    EXPECT_EQ(given->course.session().interpreter().world().digest(),
              whole->course.session().interpreter().world().digest());
    ASSERT_EQ(given->questions.size(), whole->questions.size());
    EXPECT_LE(given->course.hints().size(), 2U);
    if (is_computed) given->questions.pop_back();
    expect_no_answers(given->questions);
  }
}

INSTANTIATE_TEST_SUITE_P(Labs, StudentCopy, testing::Range(1, 34),
                         testing::PrintToStringParamName());

}  // namespace
}  // namespace orrery::course
