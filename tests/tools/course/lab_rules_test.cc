// Tests rules that hold for every lab: one number, commands that work in a student's copy, no answer before its
// question, limits that ignore reads, and goals that keep a promise of "nothing else".
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/strings/split.h"
#include "base/text.h"
#include "course/authoring/check_lab.h"
#include "course/authoring/starter_package.h"
#include "course/grade.h"
#include "course/lab_catalog.h"
#include "course/tracks.h"
#include "platform/files.h"
#include "platform/temp_directory.h"
#include "played.h"
#include "script/console/syntax/parser.h"
#include "source_dir.h"

namespace orrery::course {
namespace {

using testing::HasSubstr;

TEST(LabNumber, IsInTheTitleAndTheCommandsAndFindsTheLab) {
  const std::vector<Lab> labs = labs_in(ORRERY_SOURCE_DIR "/labs");
  for (const Track& track : course_map(labs)) {
    for (std::size_t i = 0; i < track.labs.size(); ++i) {
      const Lab& lab = track.labs[i].lab;
      const std::string page = platform::read_file(lab.text()).value();
      EXPECT_THAT(page, testing::StartsWith(text("# Lab {}: ", lab.number)));
      EXPECT_THAT(page, HasSubstr(text("orrery lab {} ", lab.number)));
      for (const std::string& name : {text("{}", lab.number), text("Lab {}", lab.number), lab.name})
        EXPECT_EQ(find_lab(name, labs).value_or(Lab()), lab) << name;
      EXPECT_FALSE(find_lab(text("{} {}", track.title, i + 1), labs));
    }
  }
}

class RulesOfLab : public testing::TestWithParam<Lab> {};

TEST_P(RulesOfLab, TheStudentCopyNamesNothingOfACheckout) {
  const NamedFiles files = starter_of(GetParam(), "").value();
  for (const auto& [name, bytes] : files) {
    if (name != "lab.md") continue;
    EXPECT_THAT(bytes, HasSubstr("orrery lab . "));
    for (const char* path : {"labs/", "build/bin", "../"})
      EXPECT_THAT(bytes, testing::Not(HasSubstr(path)));
  }
}

TEST_P(RulesOfLab, NoCommandShowsTheAnswerToAnOpenOrEarlierQuestion) {
  LabProgress course = LabProgress::open(GetParam().folder).value();
  const script::Command reveal = script::parse_command_text("", "quietly reveal").value();
  for (std::size_t part = 0; part < course.parts().size(); ++part) {
    bool is_asked = false;
    ASSERT_TRUE(course.begin(part, [&](const LabScene& scene) {
      is_asked = is_asked || holds_alternative<script::Ask>(scene.outcome.demand);
      EXPECT_EQ(course.session().interpreter().question().posed().has_value(), is_asked) << part;
      EXPECT_NE(course.allows(reveal).has_value(), is_asked) << part;
    }));
  }
}

INSTANTIATE_TEST_SUITE_P(Labs, RulesOfLab, testing::ValuesIn(labs_in(ORRERY_SOURCE_DIR "/labs")),
                         [](const auto& lab) { return std::to_string(lab.param.number); });

bool counts_as_operation(const char* line) {
  const sim::Timeline setup = played({"cluster 1", "settle", "lease grant 60"});
  const auto run = played_run({"cluster 1", "settle", "lease grant 60", line, "run 10ms"});
  return !over_limit({"operations", 0}, run, setup.position(), TaskRule::AllEffects).empty();
}

TEST(OperationLimit, CountsWritesAndFaultsButNoRead) {
  for (const char* line :
       {"get a", "watch a --rev=1", "as c2: watch a --prefix", "endpoint status", "member list",
        "alarm list", "lease list", "lease timetolive L1", "user list", "role list", "role get r",
        "auth status", "txn if then get a"})
    EXPECT_FALSE(counts_as_operation(line)) << line;
  for (const char* line : {"put list get", "del status", "role add list", "lease revoke L1",
                           "txn if then get a else put a 1", "alarm disarm", "crash n1"})
    EXPECT_TRUE(counts_as_operation(line)) << line;
}

std::string mistakes_in_task(std::string_view setup, std::string_view task) {
  const platform::TempDirectory home;
  const Lab lab{.folder = home.folder(), .number = 1, .name = "promise"};
  EXPECT_TRUE(platform::write_file(lab.text(), "# Lab 1: a\n\n## Part 1: b\n"));
  EXPECT_TRUE(platform::write_file(
      lab.scenario(), text("cluster 1\nsettle\n{}\ntask Do it, and nothing else.\n"
                           "forbid rewind auth\nhint A.\nhint B.\nhint C.\n{} as Done\n",
                           setup, task)));
  return joined(check_lab(lab, 0).mistakes, "\n");
}

TEST(NothingElse, TheCheckFindsEveryKeyThatTheGoalLeavesOut) {
  const auto with_goal = [](std::string_view more) {
    return mistakes_in_task("put a 1\nput b 2\nput old 3",
                            text("del old\ngoal not n1.exists(\"old\") and {}", more));
  };
  const std::string a = R"(n1.value("a") == "1")";
  const std::string b = R"(n1.value("b") == "2")";

  EXPECT_THAT(with_goal(a), HasSubstr("still met after `del \"b\"`"));
  EXPECT_THAT(with_goal(b), HasSubstr("still met after `del \"a\"`"));
  EXPECT_THAT(with_goal("n1.keys == 2"), HasSubstr("stray-value"));
  EXPECT_THAT(with_goal(a + " and " + b), HasSubstr("stray-key"));
  EXPECT_EQ(with_goal(R"(n1.contents == ["a=1", "b=2"])"), "");
}

TEST(NothingElse, TheCheckFindsAPermissionThatTheGoalLeavesOut) {
  const auto with_goal = [](std::string_view goal) {
    return mistakes_in_task(
        "user add root:pw\nuser grant-role root root\nuser add bob:pw\nrole add r\n"
        "user grant-role bob r\nrole grant-permission r read a c\nauth enable",
        text("role grant-permission r read b f --user root:pw\ngoal {}", goal));
  };
  const std::string reads = R"x(n1.readable("bob") == ["[a, f)"])x";

  EXPECT_THAT(with_goal(R"(n1.can_read("bob", "e"))"), HasSubstr("read \"stray-key\""));
  EXPECT_THAT(with_goal(reads), HasSubstr("write \"stray-key\""));
  EXPECT_EQ(with_goal(reads + R"( and n1.writable("bob") == {n1.writable("bob")})"), "");
}

}  // namespace
}  // namespace orrery::course
