// Checks the statements with which a lab sets goals (named conditions, hints, points, forbid, editions), what
// `lab check` finds in them, and that every built-in lab passes it in students' variants.
#include <cstdlib>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/strings/split.h"
#include "base/text.h"
#include "course/authoring/check_lab.h"
#include "course/authoring/text_checks.h"
#include "course/faulty_line.h"
#include "course/grade.h"
#include "course/lab_record_format.h"
#include "course/scoring/answer_form.h"
#include "platform/destination.h"
#include "platform/files.h"
#include "platform/temp_directory.h"
#include "platform/user_directories.h"
#include "script/console/syntax/parser.h"
#include "source_dir.h"

namespace orrery::course {
namespace {

constexpr std::string_view kGoalLab = R"(cluster 3
quietly until leader != none within 5s
quietly settle
say {leader} leads.
ask Which revision does the first put get?
? leader.rev + 1

points 2
reveal
task Store two keys.
points 5
forbid crash --bug
hint Look at {leader}.
hint Write.
hint `put a x` stores one of them.
put a x
put b x
goal leader.exists("a") as {leader} has a
goal leader.exists("b") and leader.value("b") == "x" as b is x
wrong put a x ; put b y
)";

class LabGoals : public testing::Test {
 protected:
  LabGoals() { write(lab_.folder, std::string(kGoalLab)); }

  static void write(const std::string& folder, const std::string& scenario) {
    ASSERT_TRUE(platform::make_folder(folder));
    ASSERT_TRUE(platform::write_file(folder + "/lab.md", "# Lab 1: keys\n\n## Part 1: keys\n"));
    ASSERT_TRUE(platform::write_file(folder + "/scenario.crank", scenario));
  }

  LabProgress at_task() const {
    LabProgress course = LabProgress::open(lab_.folder).value();
    EXPECT_TRUE(course.begin(0, [](const LabScene&) {}));
    return course;
  }

  static void attempt(LabRecord& record, const std::vector<std::string>& lines,
                      std::uint32_t edition = 1) {
    record.begin(0, "", edition);
    for (const std::string& line : lines) record.add(line);
  }

  std::string score(const LabRecord& record) const {
    const auto graded = grade(LabProgress::open(lab_.folder).value(), record);
    return graded ? text("{}/{}", graded->points(), graded->max_points()) : graded.error().detail;
  }

  std::string score_of_lines(const std::vector<std::string>& lines) const {
    LabRecord record;
    attempt(record, lines);
    return score(record);
  }

  std::string mistakes_with(std::string_view old_text, const std::string& new_text) const {
    std::string scenario(kGoalLab);
    write(lab_.folder, scenario.replace(scenario.find(old_text), old_text.size(), new_text));
    return joined(check_lab(lab_, 8).mistakes, "\n");
  }

  platform::TempDirectory home_;
  Lab lab_{.folder = home_.folder() + "/01-keys", .number = 1, .name = "keys"};
};

TEST_F(LabGoals, EachNamedConditionShowsWhetherItHoldsAndTextsHaveTheStartsValues) {
  LabProgress course = at_task();
  const std::string leader = course.as_at_start("{leader}");
  ASSERT_EQ(leader.size(), 2U);
  play_again(course, {*script::parse_command_text("", "put a x")});
  EXPECT_EQ(course.checklist(),
            (std::vector<GoalCondition>{{leader + " has a", true}, {"b is x", false}}));
  EXPECT_EQ(course.hints().front(), "Look at " + leader + ".");
}

TEST_F(LabGoals, PointsWeighQuestionsAndTasksAndHintsAreFree) {
  EXPECT_EQ(score_of_lines({"answer 2", "hint", "put a x", "put b x"}), "7/7");
  EXPECT_EQ(score_of_lines({"answer 2", "put a x"}), "4/7");
  EXPECT_EQ(score_of_lines({"answer 3", "put a x", "put b x"}), "5/7");
}

TEST_F(LabGoals, OnlyTheFirstAnswerCountsButTheBestTryAtTheTask) {
  LabRecord record;
  attempt(record, {"answer 3", "put a x"});
  attempt(record, {"answer 2", "put a x", "put b x"});
  EXPECT_EQ(score(record), "5/7");
}

TEST_F(LabGoals, ForbiddenCommandsAndFlagsAreRefusedInEverySpelling) {
  const LabProgress course = at_task();
  for (const char* line :
       {"crash n1", "quietly crash n1", "repeat 2 crash n1", "restart n1 --bug none",
        "restart n1 --bug none", "compact 2 --crash=n1"}) {
    EXPECT_FALSE(course.allows(script::parse_command_text("", line).value())) << line;
  }
  EXPECT_TRUE(course.allows(script::parse_command_text("", "put crash now").value()));
}

TEST_F(LabGoals, AnAttemptIsGradedByItsOwnEdition) {
  write(lab_.folder, "# Edition 2\n" + std::string(kGoalLab));
  LabRecord record;
  attempt(record, {"put old x"});
  EXPECT_THAT(score(record), testing::HasSubstr("key/edition-1/scenario.crank"));
  write(lab_.folder + "/key/edition-1", "cluster 1\ntask -\nput old x\ngoal n1.exists(\"old\")\n");
  EXPECT_EQ(score(record), "1/1");
  attempt(record, {"answer 2"}, 2);
  EXPECT_EQ(score(record), "2/7") << "the edition with more points counts";
  EXPECT_EQ(score(record.of_edition(1)), "1/1");
  const PartRecords parts{{0, record.part(0)}};
  for (const std::string& stored :
       {to_script("keys", "", parts), to_json({.student = "", .labs = {{"keys", parts}}})}) {
    EXPECT_EQ(LabRecord::read("file", stored, "keys")->editions(),
              (std::vector<std::uint32_t>{2, 1}));
  }
}

// Only today's server appends an entry for a promotion that it refuses.
TEST_F(LabGoals, AnOldAttemptKeepsAVariantThatFailsOnTodaysServer) {
  write(lab_.folder,
        "cluster 3\nrun 200ms\ncampaign n1\nrun 6s\nmember promote n2 --via=n1\nsettle\n"
        "expect leader.last == 4\ntask Write.\nput a x\ngoal leader.exists(\"a\")\n");
  EXPECT_EQ(LabProgress::open(lab_.folder, "anna").value().variation(), Variation());
  EXPECT_NE(LabProgress::open_as_in("0.2.0", lab_.folder, "anna").value().variation(), Variation());
}

TEST_F(LabGoals, TheCheckFindsBadHintsGoalsAndTexts) {
  using testing::HasSubstr;
  EXPECT_EQ(mistakes_with("Write.", "Write."), "");
  EXPECT_THAT(mistakes_with("put b y", "put b x"), HasSubstr("wrong attempt gets all points"));
  EXPECT_THAT(mistakes_with("put b y", "put b x & ; put b y & ; settle"),
              HasSubstr("meets the goal on its way"));
  EXPECT_THAT(mistakes_with("task Store", "put a x &\nput b x &\ntask Store"),
              HasSubstr("only clicks Step"));
  EXPECT_THAT(mistakes_with("{leader} leads.", "The log has 9 entries."), HasSubstr("contains 9"));
  EXPECT_THAT(mistakes_with("{leader} leads.", "n3 leads.\nquietly print n3.term"),
              HasSubstr("is not a leader here"));
  EXPECT_THAT(mistakes_with("Write.", joined(std::vector<std::string>(61, "word"), " ")),
              HasSubstr("61 words"));
}

TEST_F(LabGoals, TheCheckTestsASecondSolutionAndWhatHappensOnTheWay) {
  using testing::HasSubstr;
  const auto with = [&](const std::string& line) {
    return mistakes_with("wrong put a x ; put b y", line);
  };
  const auto notes = [&] { return joined(check_lab(lab_, 0).notes, "\n"); };
  EXPECT_EQ(with("right put b x ; expect leader.keys == 1 ; put a y"), "");
  EXPECT_THAT(notes(), testing::Not(HasSubstr("no second solution")));
  EXPECT_EQ(with("right put a x ; run 1s ; put b x"), "");
  EXPECT_THAT(notes(), HasSubstr("no second solution"));
  EXPECT_THAT(with("right put b x"), HasSubstr("right attempt loses a point"));
  EXPECT_THAT(with("right put b x ; expect leader.keys == 2 ; put a y"),
              HasSubstr("`expect leader.keys == 2` fails"));
  EXPECT_THAT(with("wrong put a x ; expect leader.keys == 0"), HasSubstr("fails"));
  EXPECT_THAT(with("wrong expect leader == " + at_task().as_at_start("{leader}")),
              HasSubstr("(with --student"));
  EXPECT_THAT(with("right put b x ; put a x ; crash n1"), HasSubstr("does not allow"));
}

TEST_F(LabGoals, TheCheckNotesHintsThatQuoteTheWholeSolution) {
  const auto notes_with = [&](std::string_view old_text, const std::string& new_text) {
    std::string scenario(kGoalLab);
    write(lab_.folder, scenario.replace(scenario.find(old_text), old_text.size(), new_text));
    const LabReport report = check_lab(lab_, 0);
    return joined(report.mistakes, "\n") + joined(report.notes, "\n");
  };
  const auto quotes_all = testing::HasSubstr("the hints quote the whole solution");
  EXPECT_THAT(notes_with("Write.", "Write."), testing::Not(quotes_all));
  EXPECT_THAT(notes_with("stores one of them", "and `put b x`"), quotes_all);
  EXPECT_THAT(notes_with("Write.", "Begin with `put b x`."), quotes_all);
}

TEST(LabTitle, GivesAwayAWordThatOnlyTheRightChoiceHas) {
  const script::Ask ask{.question = "How many members must have the entry?",
                        .choices = {"the leader", "a majority of the members", "all three"},
                        .right = 2,
                        .explanation = ""};
  EXPECT_EQ(answer_given_away("Commit by majority", ask), "majority");
  EXPECT_EQ(answer_given_away("The leader and its members", ask), "");
}

class LabShortcuts : public LabGoals {
 protected:
  std::string found_in(std::string_view setup, std::string_view task) const {
    write(lab_.folder,
          text("cluster 1\nsettle\n{}\ntask Do it.\nhint A.\nhint B.\nhint C.\n{}\n", setup, task));
    return joined(check_lab(lab_, 0).mistakes, "\n");
  }
};

TEST_F(LabShortcuts, DeletingTheDataIsFoundUnlessAGoalChecksIt) {
  const char* setup = "put keep 1\nput old 1";
  const std::string task = "forbid rewind\ntxn if then del old\ngoal not n1.exists(\"old\")";
  EXPECT_THAT(found_in(setup, task + " as Gone"), testing::HasSubstr("deleting the data meets"));
  EXPECT_EQ(found_in(setup, task + " and n1.exists(\"keep\") as Gone"), "");
}

TEST_F(LabShortcuts, SwitchingAuthOffIsFoundUnlessItIsForbidden) {
  const char* setup = "user add root:pw\nuser grant-role root root\nuser add bob:pw\nauth enable";
  const std::string task =
      "user grant-role bob root --user root:pw\ngoal n1.can_read(\"bob\", \"a\") as bob may read";
  EXPECT_THAT(found_in(setup, "forbid rewind\n" + task), testing::HasSubstr("switching auth off"));
  EXPECT_EQ(found_in(setup, "forbid rewind auth\n" + task), "");
}

TEST_F(LabShortcuts, ARunThatLeavesTheSetupCountsUnlessRewindIsForbidden) {
  const char* setup = "put a 1\nmark sound\nsettle\ncrash n1";
  const std::string task = "restart n1\nrun 2s\ngoal n1.exists(\"a\") as n1 has a";
  EXPECT_THAT(found_in(setup, task), testing::HasSubstr("undoing the setup meets"));
  EXPECT_EQ(score_of_lines({"jump sound", "put b 1"}), "1/1");

  EXPECT_EQ(found_in(setup, "forbid rewind\n" + task), "");
  EXPECT_EQ(score_of_lines({"jump sound", "put b 1"}), "0/1");
  EXPECT_EQ(score_of_lines({"cluster 1", "settle", "put a 1"}), "0/1");
  EXPECT_EQ(score_of_lines({"jump sound", "put b 1", "again", "restart n1", "run 2s"}), "1/1");
}

TEST_F(LabGoals, ARecordsNumbersMayBeWrittenAsTextOrWithADecimalPoint) {
  const auto read = [](std::string_view edition) {
    const auto record = LabRecord::read(
        "r.json",
        text(R"({{"keys 1 lines": "put a x", "keys 1 worlds": 4711, "keys 1 edition": {}}})",
             edition),
        "keys");
    return record ? text("{} {}", record->editions().front(), record->worlds())
                  : record.error().detail;
  };
  for (const char* two : {"2", "2.0", "\"2\"", "\" 2.00\""}) EXPECT_EQ(read(two), "2 4711") << two;
  for (const char* other : {"2.5", "-2", "\"two\"", "[2]"})
    EXPECT_THAT(read(other), testing::HasSubstr("\"keys 1 edition\": expected a whole number"));
  EXPECT_FALSE(LabRecord::read("r", "# Part 1\n# Edition: two\nput a x\n", "keys"));
}

TEST_F(LabGoals, APartIsWorthRetryingOnlyForItsTaskOrAnUnansweredQuestion) {
  const auto is_worth_retrying = [&](const std::vector<std::string>& lines) {
    LabRecord record;
    attempt(record, lines);
    return !parts_worth_retrying(at_task(), record).empty();
  };
  EXPECT_TRUE(is_worth_retrying({"answer 2", "put a x"}));
  EXPECT_TRUE(is_worth_retrying({"put a x", "put b x"}));
  EXPECT_FALSE(is_worth_retrying({"answer 3", "put a x", "put b x"}));
  EXPECT_FALSE(is_worth_retrying({"answer ?", "put a x", "put b x"}));
}

// A click by event passes over the short moment, and nothing is narrated during the long wait.
TEST_F(LabGoals, TheCheckFindsAGoalThatSteppingReachesOnlyBrieflyOrLate) {
  for (const char* goal : {"steps == {steps} + 177", "now > {now} + 30s"}) {
    write(lab_.folder, text("cluster 1\nsettle\ntask Wait.\nhint A.\nhint B.\nhint C.\n"
                            "until {0}\ngoal {0} as It is time\n",
                            goal));
    EXPECT_THAT(joined(check_lab(lab_, 0).mistakes, "\n"), testing::HasSubstr("only clicks Step"))
        << goal;
  }
}

TEST(AnswerForm, AnAnswerOfAnotherKindIsMalformedAndAWrongOneIsNot) {
  script::Ask ask = get<script::Ask>(script::parse_command_text("", "ask Who?\n? leader")->body);
  ask.found = "n2";
  EXPECT_TRUE(check_answer_form(ask, "n1"));
  EXPECT_FALSE(check_answer_form(ask, "show members"));
  ask.found = "7";
  EXPECT_TRUE(check_answer_form(ask, "8"));
  EXPECT_FALSE(check_answer_form(ask, "rev 7"));
}

TEST(FaultyLine, ABugsNameLeadsToTheLineThatTestsIt) {
  const script::Interpreter run;
  EXPECT_THAT(find_faulty_line(run, "auth_ops_skip_ci_save").value_or(""),
              testing::StartsWith("consistent_index.cc:"));
  EXPECT_THAT(find_faulty_line(run, "mvcc_restore_ignores_lone_tombstone").value_or(""),
              testing::StartsWith("restore_index.cc:"));
  EXPECT_FALSE(find_faulty_line(run, "no_such_thing"));
}

class BuiltInLab : public testing::TestWithParam<Lab> {};

// The check includes the limits on words, which it enforces in labs with hints.
TEST_P(BuiltInLab, PassesTheLabCheckInStudentsVariants) {
  const std::size_t variants = std::getenv("ORRERY_LONG") == nullptr ? 2 : 50;
  const LabReport report = check_lab(GetParam(), variants);
  EXPECT_EQ(joined(report.mistakes, "\n"), "");
  for (const char* fault : {"no second solution", "the whole solution", "gives away the answer"})
    EXPECT_THAT(report.notes, testing::Each(testing::Not(testing::HasSubstr(fault))));
}

INSTANTIATE_TEST_SUITE_P(Labs, BuiltInLab, testing::ValuesIn(labs_in(ORRERY_SOURCE_DIR "/labs")),
                         [](const auto& lab) { return std::to_string(lab.param.number); });

}  // namespace
}  // namespace orrery::course
