// Tests the grader's verdicts on functions. The core's own implementation must get every point.
#include <algorithm>

#include <gtest/gtest.h>

#include "base/text.h"
#include "course/failure_replay.h"
#include "course/function_grader/checker.h"
#include "script/runs/run_file.h"
#include "script/runs/saved_run.h"
#include "tests/tools/course/played.h"

namespace orrery::course::function_grader {
namespace {

TEST(Points, EveryGradedPointHasADescription) {
  for (const Task& task : all_tasks()) {
    for (const GradedPoint& point : task.points) {
      EXPECT_FALSE(point.says.empty()) << task.name << ": " << point.rule;
    }
  }
}

TEST(Points, TheReferenceImplementationEarnsAllPoints) {
  for (const Task& task : all_tasks()) {
    EXPECT_FALSE(task.points.empty());
    for (const GradedPoint& point : task.points) {
      EXPECT_EQ(try_point(point), Verdict{}) << task.name << ": " << point.rule;
    }
  }
}

// A story that went wrong with the core's own function would show nothing of a student's.
TEST(Points, TheReferenceImplementationPassesEveryScenario) {
  for (const Task& task : all_tasks()) {
    for (GradedPoint point : task.points) {
      if (point.story.empty()) continue;
      point.cases = nullptr;
      EXPECT_EQ(try_point(point), Verdict{}) << task.name << ": " << point.rule;
    }
  }
}

TEST(Points, AVerdictRoundTripsThroughText) {
  const Verdict lost{.why = "n1 voted twice", .run = "orrery 1\nend 0\n"};

  EXPECT_EQ(read_verdict(to_text(lost)), lost);
  EXPECT_EQ(read_verdict(to_text(Verdict{})), Verdict{});
  EXPECT_FALSE(read_verdict("").has_value());
  EXPECT_FALSE(read_verdict("lost without an end").has_value());
}

TEST(Points, ARangeSearchThatVisitsTooManyNodesIsReported) {
  const auto points = find_task("search")->points;
  const auto point = std::ranges::find_if(points, [](const GradedPoint& one) { return one.look; });
  const sim::Timeline run = played(
      {"cluster 1", "until leader != none within 5s", "repeat 30 watch a% z", "settle", "put m 1"});

  const auto seen = point->look(run);

  ASSERT_TRUE(seen);
  EXPECT_NE(seen->why.find("n1 visited 30 of them"), std::string::npos) << seen->why;
  EXPECT_EQ(seen->step, run.position());
}

// Both halves of a cluster believe that they are the majority. A bug switch plays the part of a student's function.
Verdict of_two_majorities() {
  return try_point(
      {.rule = "Majorities meet", .story = R"(cluster 3 --bug campaign_with_unapplied_conf --seed 2
until leader == n1 within 5s
run 6s
hold n2 apply
hold n3 apply
quietly member add n4 --peer-urls=http://127.0.0.1:42380
join n4
run 6s
quietly member add n5 --peer-urls=http://127.0.0.1:52380
join n5
run 1s
mark begin
partition n2 n3 | n1 n4 n5
put x 1 --endpoints=n1
run 6s
)"});
}

TEST(Judge, NamesTheViolatedInvariantItsStepAndTheMembers) {
  const Verdict lost = of_two_majorities();

  const auto run = script::read_run("lost.orrery", lost.run);
  ASSERT_TRUE(run) << lost.why;
  const auto shown = script::replay("lost.orrery", *run);
  ASSERT_TRUE(shown) << shown.error().detail;
  EXPECT_EQ(
      lost.why,
      text("\"A leader has every entry that was committed in an earlier term\" was violated at "
           "step {}: n3 was elected in term 3 without the committed entry 2/9.",
           shown->position()));
  EXPECT_EQ(lost.presses, presses_of(*shown));
}

// What a story waited for is told in words, and what was so instead.
TEST(Judge, DescribesAnUnmetExpectationInWords) {
  const auto why = [](const std::string& line) {
    return try_point({.rule = "Somebody leads", .story = "cluster 3 --seed 1\n" + line + "\n"}).why;
  };
  EXPECT_EQ(why("until leader == n1 within 1ms"),
            "At step 27: expected that n1 is the leader, but that is not the case. There is no "
            "leader now.");
  EXPECT_EQ(why("expect n2.last == 9"),
            "At step 0: expected that n2's log ends at entry 9, but that is not the case. The last "
            "log index is 3 on n1, n2 and n3.");
  EXPECT_EQ(why("crash n9"), "At step 0: there is no member n9.");
}

TEST(Judge, ARandomScheduleWithoutProgressFails) {
  const std::string why = try_point({.rule = "Somebody leads", .steps = 8}).why;
  EXPECT_EQ(why, "Expected progress in 8 steps without faults, but no leader committed an entry.");
}

}  // namespace
}  // namespace orrery::course::function_grader
