// Tests that the reasons for lost points are sentences, for every term of the language and every goal of the labs.
#include "course/scoring/goal_facts.h"

#include <regex>
#include <string>
#include <utility>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/strings/split.h"
#include "base/text.h"
#include "course/grade.h"
#include "course/lab_catalog.h"
#include "course/task_starts.h"
#include "played.h"
#include "script/language/expression/expression_terms.h"
#include "script/language/text/command_tokens.h"
#include "source_dir.h"

namespace orrery::course {
namespace {

void expect_sentences(const std::string& facts) {
  // Nanoseconds, the language's syntax, a table's colon, or a placeholder.
  static const std::regex raw(R"(\d{11}|\w\(|\b[ncw]\d\.[a-z]|[a-z]: |[{}]|unknown|  )");
  static const std::regex whole(R"(([A-Z]|n\d ).* .*\.)");
  EXPECT_FALSE(std::regex_search(facts, raw)) << facts;
  EXPECT_TRUE(std::regex_match(facts, whole)) << facts;
}

script::Interpreter run_with_a_member_down() {
  return played_run({"cluster 3", "campaign n1", "until leader == n1 within 5s", "put hello world1",
                     "put hello world2", "watch hello --rev=1 --name w1 --endpoints=n1", "settle",
                     "crash n3", "run 20s"});
}

TEST(GoalFacts, OnlyTheFailingPartsAreReportedAndForEveryMember) {
  const script::Interpreter run = run_with_a_member_down();
  const auto facts = [&](std::string_view condition) {
    return facts_behind(*script::parse_invariant(condition), run, {});
  };

  EXPECT_EQ(facts("now > 1s and n1.value(\"hello\") == \"2\""),
            "The value of hello is world2 on n1 and n2.");
  EXPECT_EQ(facts("n1.role == follower"), "The role is leader on n1, and follower on n2.");
  EXPECT_EQ(facts("n1.exists(\"k1\")"), "The key k1 is not present on n1 and n2.");
  EXPECT_EQ(facts("n3.exists(\"k1\")"), "n3 is not up.");
  EXPECT_EQ(facts("w1.canceled"), "The watch w1 is not canceled.");
  EXPECT_EQ(facts("now > 1h"), "The time since the start of the run is 21.1 s.");
}

TEST(GoalFacts, EveryTermIsReportedInASentence) {
  const script::Interpreter run = run_with_a_member_down();
  for (const script::TermRow& row : script::term_table()) {
    // These lead to other terms, can be a lab's answer, or need a student's program.
    if (is_one_of(row.name, {"member", "members", "clients", "watches", "count", "min", "max",
                             "bugs", "var", "var_number", "ttl"}))
      continue;
    SCOPED_TRACE(row.name);
    const auto never = script::parse_invariant(text("({0}) != ({0})", row.example));
    ASSERT_TRUE(never) << never.error().detail;
    expect_sentences(facts_behind(*never, run, {}));
  }
}

TEST(GoalFacts, NameEachViolatedInvariantOnce) {
  const script::Interpreter run = played_run({"cluster 1"});
  const auto facts = [&](std::string_view condition, const std::vector<std::string>& violated) {
    return facts_behind(*script::parse_invariant(condition), run, violated);
  };

  EXPECT_EQ(facts("violations > 0", {}), "No invariant was violated.");
  EXPECT_EQ(facts("violations > 0", {"StateEq"}), "");
  EXPECT_EQ(facts("violations == 0", {"StateEq", "CiCoupled", "StateEq"}),
            "The invariants CiCoupled and StateEq were violated.");
  EXPECT_EQ(facts("violations(\"StateEq\") == 0", {"StateEq", "CiCoupled"}),
            "The invariant StateEq was violated.");
  EXPECT_EQ(facts("violations(\"StateEq\") > 0", {"CiCoupled"}),
            "The invariant StateEq was not violated.");
}

std::string reason_for_last_goal(const std::string& lab, std::size_t part,
                                 const std::vector<std::string>& lines) {
  LabProgress course = LabProgress::open(ORRERY_SOURCE_DIR "/labs/" + lab).value();
  LabRecord record;
  record.begin(part - 1, "", course.edition());
  for (const std::string& line : lines) record.add(line);
  const auto lost = grade(std::move(course), record).value().parts.at(part - 1).lost;
  return lost.empty() ? "" : lost.back().why;
}

TEST(GoalFacts, SayThatARequiredViolationIsMissing) {
  EXPECT_THAT(reason_for_last_goal("17-lost-delete", 2, {"compact 8", "crash n1"}),
              testing::EndsWith("was not reached. The invariant WatchResumable was not violated."));
}

TEST(GoalFacts, DoNotSayThatAGoalHeldAfterAViolationRuledItOut) {
  EXPECT_THAT(
      reason_for_last_goal("13-revisions", 4,
                           {"put ssn/ann x", "run 1s", "del ssn/ann", "compact 9", "run 1s"}),
      testing::EndsWith("was not reached. The invariant stays_deleted was violated."));
}

class GoalFactsOfLab : public testing::TestWithParam<Lab> {};

TEST_P(GoalFactsOfLab, AreSentencesAtTheStartOfEachTask) {
  TaskStarts starts(LabProgress::open(GetParam().folder).value());
  for (std::size_t part = 0; part < starts.lab().parts().size(); ++part) {
    LabProgress course = starts.of(part).value().course;
    for (const TaskCondition& one : course.conditions()) {
      const std::string facts = facts_behind(one.expression, course.session().interpreter(),
                                             course.violated(one.expression));
      if (!facts.empty()) expect_sentences(facts);
    }
  }
}

INSTANTIATE_TEST_SUITE_P(Labs, GoalFactsOfLab,
                         testing::ValuesIn(labs_in(ORRERY_SOURCE_DIR "/labs")),
                         [](const auto& lab) { return std::to_string(lab.param.number); });

}  // namespace
}  // namespace orrery::course
