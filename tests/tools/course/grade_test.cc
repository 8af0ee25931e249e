// Tests grading on lab 1's first edition, which never changes: right and wrong answers, and stopping early or late.
#include "course/grade.h"

#include <set>
#include <unistd.h>

#include <gtest/gtest.h>

#include "course/lab_catalog.h"
#include "platform/files.h"
#include "source_dir.h"
#include "tests/tools/course/played.h"

namespace orrery::course {
namespace {

Grade graded(std::string_view record) {
  const std::string file =
      testing::TempDir() + "orrery-grade-" + std::to_string(::getpid()) + ".crank";
  EXPECT_TRUE(platform::write_file(file, record));
  auto course = LabProgress::open(ORRERY_SOURCE_DIR "/labs/01-first-watch/key/edition-1");
  const auto read = LabRecord::open(file);
  EXPECT_TRUE(course && read);
  ::unlink(file.c_str());
  const auto grade = course::grade(std::move(*course), *read);
  EXPECT_TRUE(grade) << grade.error().detail;
  return *grade;
}

std::string points_of(const Grade& grade) {
  std::string out;
  for (const PartGrade& part : grade.parts) {
    out += (out.empty() ? "" : " ") + std::to_string(part.points) + "/" +
           std::to_string(part.max_points);
  }
  return out;
}

constexpr std::string_view kAllRight = R"(# Part 1
answer 3
put hello world1
settle

# Part 2
answer 2
put hello world2 &
until leader.last == 6
until leader.commit == 6

# Part 3
answer 2
watch hello --rev=1
settle

# Part 4
answer 2
put hello world3 &
until rev(n1) == 4
)";

std::string with(std::string_view old, std::string_view now) {
  std::string out(kAllRight);
  const std::size_t at = out.find(old);
  EXPECT_NE(at, std::string::npos) << old;
  return out.replace(at, old.size(), now);
}

TEST(Grade, ACompleteAttemptGetsEveryPoint) {
  const Grade grade = graded(kAllRight);
  EXPECT_EQ(grade.points(), grade.max_points()) << points_of(grade);
}

TEST(Grade, AnUnsolvedTaskGetsNoPoints) {
  const Grade grade = graded("");
  EXPECT_EQ(grade.points(), 0U);
  EXPECT_EQ(grade.parts[0].lost[0].why, "This part was not attempted.");
  const Grade helped = graded(with("put hello world1\nsettle\n", "show me\n"));
  EXPECT_EQ(helped.parts[0].points, 0U);
  EXPECT_EQ(helped.parts[0].lost[0].why, "This part was solved with `show me`.");
}

TEST(Grade, OnlyWaitingEarnsNoPointsInAnyLab) {
  for (const Lab& lab : labs_in(ORRERY_SOURCE_DIR "/labs")) {
    auto course = LabProgress::open(lab.folder);
    ASSERT_TRUE(course) << lab.name;
    LabRecord waiting;
    for (std::size_t part = 0; part < course->parts().size(); ++part) {
      waiting.begin(part, "", course->edition());
      waiting.add("settle");
    }
    const auto grade = course::grade(std::move(*course), waiting);
    ASSERT_TRUE(grade) << lab.name;
    EXPECT_EQ(grade->points(), 0U) << lab.name << ": " << points_of(*grade);
  }
}

TEST(Grade, ALostPointIsExplainedWithTheActualValuesAndTheRelevantStep) {
  const Grade incorrect = graded(with("answer 3", "answer 1"));
  EXPECT_EQ(incorrect.points() + 1, incorrect.max_points()) << points_of(incorrect);
  EXPECT_NE(incorrect.parts[0].lost[0].why.find(
                R"(The answer is "2, because an empty store is at revision 1", not "1, because)"),
            std::string::npos)
      << incorrect.parts[0].lost[0].why;

  const Grade late = graded(with("until leader.commit == 6", "settle"));
  ASSERT_FALSE(late.parts[1].lost.empty());
  const LostPoint& lost = late.parts[1].lost.back();
  EXPECT_NE(lost.why.find("The revision is 3 on "), std::string::npos) << lost.why;
  EXPECT_NE(
      lost.why.find("The goal held at step " + std::to_string(lost.step) + ", but not afterward."),
      std::string::npos)
      << lost.why;
}

// Students keep playing after a task is done.
TEST(Grade, CommandsAfterACompletedTaskDoNotCostPoints) {
  for (const char* more : {"settle\nput hello world9\n", "crash n1\n", "again\n", "cluster 1\n"}) {
    const Grade grade = graded(
        with("until leader.commit == 6\n", std::string("until leader.commit == 6\n") + more));
    EXPECT_EQ(grade.points(), grade.max_points()) << more << points_of(grade);
  }
}

// Five usual mistakes in part 2 do not look alike.
TEST(Grade, DifferentMistakesLoseDifferentPoints) {
  const std::string operations =
      "put hello world2 &\nuntil leader.last == 6\nuntil leader.commit == 6\n";
  std::set<std::string> seen;
  for (const char* instead : {"step 1\n", "put hello world2 &\nuntil leader.last == 6\n",
                              "put hello world2 &\nuntil rev(n3) == 3\n", "put hello world2\n",
                              "put hello world2\nput hello world2\n"}) {
    const Grade grade = graded(with(operations, instead));
    std::string what;
    for (const LostPoint& lost : grade.parts[1].lost) what += lost.why;
    EXPECT_FALSE(what.empty()) << instead;
    EXPECT_TRUE(seen.insert(what).second) << instead << what;
  }
}

}  // namespace
}  // namespace orrery::course
