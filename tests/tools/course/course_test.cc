// Tests that every part of every lab builds its world, starts unsolved and has a solution.
#include <unistd.h>

#include <gtest/gtest.h>

#include "course/lab_catalog.h"
#include "course/lab_progress.h"
#include "platform/files.h"
#include "script/console/syntax/parser.h"
#include "source_dir.h"

namespace orrery::course {
namespace {

const std::string kHere = ORRERY_SOURCE_DIR;

LabProgress open_course(const std::string& what) {
  auto course = LabProgress::open(what);
  EXPECT_TRUE(course) << course.error().detail;
  return std::move(*course);
}

// Ignores the scene.
void unseen(const LabScene& /*scene*/) {}

void type(LabProgress& course, const std::string& line) {
  const auto command = script::parse_command_text("console", line);
  ASSERT_TRUE(command) << command.error().detail;
  const script::Outcome outcome = course.session().execute(*command, line);
  EXPECT_FALSE(outcome.error) << line << ": " << outcome.error->detail;
}

class EachLab : public testing::TestWithParam<std::string> {};

TEST_P(EachLab, HasTasksThatStartUnsolvedAndCanBeSolved) {
  LabProgress course = open_course(kHere + "/labs/" + GetParam());
  for (std::size_t part = 0; part < course.parts().size(); ++part) {
    SCOPED_TRACE("part " + std::to_string(part + 1));
    EXPECT_FALSE(course.parts()[part].name.empty());
    const Part& there = course.parts()[part];
    const bool has_aim = there.task.needs_commands();
    int questions = 0;
    const auto begun = course.begin(part, [&](const LabScene& scene) {
      questions += holds_alternative<script::Ask>(scene.outcome.demand) ? 1 : 0;
    });
    ASSERT_TRUE(begun) << begun.error().detail;
    EXPECT_TRUE(has_aim || questions > 0);
    EXPECT_FALSE(course.is_reached());
    // A task with a question is done only once that is answered.
    if (there.questions.has_one_below_task) course.answer("1");
    const auto shown = course.show_way(unseen);
    ASSERT_TRUE(shown) << shown.error().detail;
    EXPECT_EQ(course.is_reached(), has_aim || there.questions.has_one_below_task);
  }
}

TEST(LabProgress, APartsTextComesFromTheLabPage) {
  const LabProgress course = open_course(kHere + "/labs/01-first-watch");
  const std::vector<std::string>& narration_lines = course.parts()[0].paragraphs;

  ASSERT_FALSE(narration_lines.empty());
  EXPECT_EQ(narration_lines[0],
            "etcd stores keys with values, and keeps a copy on each of several servers.");
}

std::vector<std::string> lab_folders() {
  std::vector<std::string> out;
  for (const Lab& lab : labs_in(kHere + "/labs")) {
    out.push_back(lab.folder.substr(lab.folder.rfind('/') + 1));
  }
  return out;
}

INSTANTIATE_TEST_SUITE_P(Labs, EachLab, testing::ValuesIn(lab_folders()), [](const auto& one) {
  std::string name = one.param;
  for (char& c : name) c = c == '-' ? '_' : c;
  return name;
});

TEST(LabProgress, RestartingAPartResetsTheClusterAndKeepsTheEarlierAttemptAsABranch) {
  LabProgress course = open_course(kHere + "/labs/01-first-watch/key/edition-1");
  ASSERT_TRUE(course.begin(2, unseen));
  const Digest beginning = course.session().interpreter().world().digest();
  type(course, "put hello mine");

  EXPECT_FALSE(course.again().error);
  EXPECT_EQ(course.session().interpreter().world().digest(), beginning);
  type(course, "put hello other");
  type(course, "switch main");
  type(course, "expect any m: m.value(\"hello\") == \"mine\"");

  type(course, "cluster 1");
  EXPECT_FALSE(course.again().error);
  EXPECT_EQ(course.session().interpreter().world().digest(), beginning);
}

TEST(LabProgress, AFinishedTaskShowsOnlyItsConclusion) {
  const std::string file = testing::TempDir() + "orrery-closing.crank";
  ASSERT_TRUE(platform::write_file(
      file,
      "cluster 1\nquietly settle\ntask Write a.\nput a 1\ngoal n1.exists(\"a\")\n"
      "say The store is at revision {n1.rev}.\nsay See for yourself:\nget a\n"
      "\n# Part 2\nsay An introduction.\ntask Write c.\nput c 1\ngoal n1.exists(\"c\")\n"));
  LabProgress own = open_course(file);
  ASSERT_TRUE(own.begin(0, unseen));
  type(own, "put b 1");
  type(own, "put a 1");
  EXPECT_EQ(own.closing_text(), std::vector<std::string>{"The store is at revision 3."});
  ASSERT_TRUE(own.begin(1, unseen));
  EXPECT_TRUE(own.closing_text().empty());
  ::unlink(file.c_str());
}

TEST(LabProgress, AGoalThatHeldBeforeTheTaskDoesNotCount) {
  const std::string file = testing::TempDir() + "orrery-before.crank";
  ASSERT_TRUE(platform::write_file(
      file, "cluster 1\nput a 1\ntask Lose a.\ndel a\ngoal not n1.exists(\"a\")\n"));
  LabProgress course = open_course(file);
  ::unlink(file.c_str());
  ASSERT_TRUE(course.begin(0, unseen));

  type(course, "jump 0");
  EXPECT_FALSE(course.is_reached());
  type(course, "switch main");
  type(course, "del a");
  EXPECT_TRUE(course.is_reached());
  type(course, "jump 0");
  type(course, "run 3s");
  EXPECT_TRUE(course.is_reached()) << "a deed of one's own in the past counts";
}

TEST(LabProgress, AnAnswerIsKeptWhenThePartIsRestarted) {
  const std::string file = testing::TempDir() + "orrery-answer.crank";
  ASSERT_TRUE(
      platform::write_file(file, "cluster 1\nask Who leads?\n+ n1\n- nobody\n\ntask Look.\n"));
  LabProgress course = open_course(file);
  ::unlink(file.c_str());
  ASSERT_TRUE(course.begin(0, unseen));

  course.answer("2");

  EXPECT_EQ(course.session().interpreter().question().posed()->answer, "2");
  type(course, "cluster 3");
  EXPECT_FALSE(course.again().error);
  EXPECT_EQ(course.session().interpreter().question().posed()->answer, "2");
}

// Whatever the student has done: the script's own world goes on.
TEST(LabProgress, APartStartsFromTheSameStateWhateverTheStudentDidBefore) {
  LabProgress straight = open_course(kHere + "/labs/02-crash-and-cut");
  ASSERT_TRUE(straight.begin(1, unseen));
  const Digest second = straight.session().interpreter().world().digest();
  LabProgress played = open_course(kHere + "/labs/02-crash-and-cut");
  ASSERT_TRUE(played.begin(0, unseen));
  type(played, "crash n2");
  ASSERT_TRUE(played.begin(1, unseen));
  EXPECT_EQ(played.session().interpreter().world().digest(), second);
}

TEST(LabProgress, AScriptWithoutTasksIsInteractiveFromTheStart) {
  const std::string file = testing::TempDir() + "orrery-course.crank";
  ASSERT_TRUE(platform::write_file(file, "cluster 5\nput a 1\n\n# Part 2\nput a 2\n"));
  LabProgress course = open_course(file);
  ASSERT_EQ(course.parts().size(), 2U);
  ASSERT_TRUE(course.begin(0, unseen));
  EXPECT_EQ(course.session().interpreter().world().steps(), 0U);
  EXPECT_EQ(course.session().interpreter().world().member_count(), 5U);
  EXPECT_FALSE(course.is_reached());
  ASSERT_TRUE(course.begin(1, unseen));
  type(course, "expect any m: m.value(\"a\") == \"1\"");
  ::unlink(file.c_str());
}

}  // namespace
}  // namespace orrery::course
