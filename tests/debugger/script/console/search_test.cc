// Tests searching for a step, and for the point of no return.
#include <string>

#include <gtest/gtest.h>

#include "script/console/state_exploration.h"
#include "sim/state_fingerprint.h"
#include "tests/debugger/script/console/console_fixture.h"

namespace orrery::script {
namespace {

bool says(const std::string& text, std::string_view part) {
  return text.find(part) != std::string::npos;
}

TEST(Content, SchedulesWithTheSameResultHaveTheSameFingerprint) {
  TestConsole console = elected();
  console.run("hold n3->n1\nhold n3->n2\nas c1: put a 1 --endpoints=n3 &\nrun 2ms\nrelease");
  const sim::World& start = console.interpreter.world();
  const auto enabled = start.enabled();
  // A step on n1 and one on n2: neither knows of the other.
  const auto on = [&](std::uint32_t no) {
    for (const sim::EnabledAction& one : enabled) {
      const auto* deliver = get_if<sim::Deliver>(&one.action);
      if (deliver != nullptr && deliver->message.to == server::member_address(no))
        return one.action;
    }
    ADD_FAILURE() << "nothing is on its way to n" << no;
    return enabled.front().action;
  };
  sim::World one = start;
  sim::World other = start;
  ASSERT_TRUE(one.perform(on(1)) && one.perform(on(2)));
  ASSERT_TRUE(other.perform(on(2)) && other.perform(on(1)));
  EXPECT_EQ(sim::content_of(one).digest(), sim::content_of(other).digest());
  EXPECT_NE(sim::content_of(one).digest(), sim::content_of(start).digest());
  const sim::WorldContent step_by_step = sim::content_of(one, start, sim::content_of(start));
  EXPECT_EQ(step_by_step.digest(), sim::content_of(one).digest());
}

// The usual order tells the leader first. There are others, and the nearest is found on a branch.
TEST(Find, ReachesAStateThatTheDefaultScheduleSkips) {
  TestConsole console = elected();
  console.run("as c1: put a 1 --endpoints=n3 &");
  const std::string run = console.run("print n3.applied");
  console.run("find n1.applied > n2.applied and n3.applied > n2.applied");
  EXPECT_EQ(console.run("print n1.applied > n2.applied and n3.applied > n2.applied"), "true\n");
  EXPECT_EQ(console.interpreter.timeline().branches().size(), 2U);
  console.run("switch main");
  EXPECT_EQ(console.run("print n3.applied"), run);
}

TEST(Find, CanIncludeACrashInThePath) {
  TestConsole console = elected();
  EXPECT_TRUE(
      says(console.error("find n2.status == down among 300"), "states searched; raise the limit"));
  EXPECT_EQ(console.error("find n2.status == down crashes 1"), "");
}

TEST(Find, TheFindCommandReachesAStateWhereEitherFollowerReplacesACrashedLeader) {
  for (const char* follower : {"n1", "n2"}) {
    TestConsole console;
    console.run("cluster 3 --seed 1\nput a 1\nsettle\nexpect n3.role == leader\ncrash n3");
    EXPECT_EQ(console.error(std::string("find ") + follower + ".role == leader"), "");
  }
}

// Each follower's election adds about 40,000 states.
TEST(Find, AFailedSearchReportsWhatItDidNotVaryWhetherOrNotItHitTheStateLimit) {
  TestConsole console;
  console.run("cluster 3 --seed 1\nput a 1\nsettle\nexpect n3.role == leader\ncrash n3");
  const std::string limited = console.error("find n3.role == leader among 300");
  EXPECT_TRUE(says(limited, "raise the limit")) << limited;
  EXPECT_TRUE(says(limited, "does not vary other timeouts")) << limited;
  const std::string complete = console.error("find n3.role == leader among 100000");
  EXPECT_TRUE(says(complete, "holds in none")) << complete;
  EXPECT_TRUE(says(complete, "does not vary other timeouts")) << complete;
}

TEST(Find, CanSearchForAnInvariantViolation) {
  TestConsole console;
  console.run("cluster 1 --bug compact_drops_tombstone_at_rev\nuntil leader != none within 5s");
  console.run("put a 1\ndel a\nas c1: compaction 3 &");
  EXPECT_EQ(console.error("find violations(\"WatchResumable\") > 0"), "");
  EXPECT_TRUE(says(console.run("show violations"), "WatchResumable"));
}

TEST(Searches, StopWhenTheCallerCancels) {
  TestConsole console = elected();
  int left = 0;
  console.interpreter.set_look_up([&] { return --left > 0; });
  for (const char* line : {"find n1.term == 99", "futures n1.term == 99"}) {
    left = 5;
    EXPECT_TRUE(says(console.error(line), "stopped")) << line;
    EXPECT_EQ(left, 0) << line;
  }
}

TEST(Searches, ACommandThatReplaysTheWholeRunStopsWhenTheCallerCancels) {
  for (const char* line :
       {"why", "why violation", "why r40", "show violations", "show server-log", "print violations",
        "expect violations == 0", "events", "why w1", "show story", "history 1000"}) {
    TestConsole console = elected();
    console.run("watch k1 --name w1\nquietly repeat 100 put k% v\ncrash n1");
    int left = 3;
    console.interpreter.set_look_up([&] { return --left > 0; });
    EXPECT_TRUE(says(console.error(line), "stopped")) << line;
  }
}

// The put needs 1.2 ms to arrive and be written.
TEST(Blame, CountsWhatFinishesExactlyAtItsTimeLimit) {
  const auto blame_after = [](std::string_view delay) {
    TestConsole console;
    console.run("cluster 1 --seed 1\nuntil leader != none within 5s\nsettle\nas c1: put a 1 &");
    console.run("delay c1->n1 " + std::string(delay));
    return console.error("blame rev(n1) == 2");
  };

  EXPECT_EQ(blame_after("9998800us"), "");
  EXPECT_TRUE(says(blame_after("9998801us"), "n1.rev == 2 is not true at the end of this run"));
}

// Once no member has the entry, no future can have it.
TEST(Futures, MarksTheStepAtWhichTheOutcomeWasDecided) {
  TestConsole console = elected();
  console.run("partition n3\nas c1: put a 1 --endpoints=n3 &\nrun 5ms\ncrash n3\nrun 3s\nheal");
  const std::string curve = console.run("futures leader.version(\"a\") == 0 of 3");
  EXPECT_TRUE(says(curve, "of 3 futures so many end with")) << curve;
  EXPECT_TRUE(says(curve, "<- most was decided here")) << curve;
}

}  // namespace
}  // namespace orrery::script
