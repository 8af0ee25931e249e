// Looking for a moment, and for the step from which there was no way back.
#include <string>

#include <gtest/gtest.h>

#include "script/console/state_exploration.h"
#include "sim/world_content.h"
#include "tests/script/console/console_fixture.h"

namespace orrery::lang {
namespace {

bool says(const std::string& words, std::string_view part) {
  return words.find(part) != std::string::npos;
}

TEST(Content, OrdersThatEndAlikeAreOneState) {
  Crank crank = elected();
  crank.run("hold n3->n1\nhold n3->n2\nas c1: put a 1 --endpoints=n3 &\nrun 2ms\nrelease");
  const sim::World& start = crank.interpreter.world();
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
TEST(Find, AMomentThatTheUsualOrderPassesBy) {
  Crank crank = elected();
  crank.run("as c1: put a 1 --endpoints=n3 &");
  const std::string run = crank.run("print n3.applied");
  crank.run("find n1.applied > n2.applied and n3.applied > n2.applied");
  EXPECT_EQ(crank.run("print n1.applied > n2.applied and n3.applied > n2.applied"), "true\n");
  EXPECT_EQ(crank.interpreter.timeline().branches().size(), 2U);
  crank.run("switch main");
  EXPECT_EQ(crank.run("print n3.applied"), run);
}

TEST(Find, ACrashMayBePartOfTheWay) {
  Crank crank = elected();
  EXPECT_TRUE(says(crank.error("find n2.status == down among 300"), "is not among the nearest"));
  EXPECT_EQ(crank.error("find n2.status == down crashes 1"), "");
}

TEST(Find, ABrokenClaimIsAMomentToo) {
  Crank crank;
  crank.run("cluster 1 --quirk compact_drops_tombstone_at_rev\nuntil leader != none within 5s");
  crank.run("put a 1\ndel a\nas c1: compaction 3 &");
  EXPECT_EQ(crank.error("find violations(\"WatchResumable\") > 0"), "");
  EXPECT_TRUE(says(crank.run("show violations"), "WatchResumable"));
}

TEST(Searches, EndWhenNobodyWaitsAnyMore) {
  Crank crank = elected();
  int left = 0;
  const auto goes_on = [](void* of) { return --*static_cast<int*>(of) > 0; };
  crank.interpreter.set_look_up(goes_on, &left);
  for (const char* line : {"find n1.term == 99", "futures n1.term == 99"}) {
    left = 5;
    EXPECT_TRUE(says(crank.error(line), "stopped")) << line;
    EXPECT_EQ(left, 0) << line;
  }
}

// The put needs 1.2 ms to arrive and be written.
TEST(Blame, WhatIsDoneWhenTenSecondsAreOverStillCounts) {
  const auto blame_after = [](std::string_view delay) {
    Crank crank;
    crank.run("cluster 1 --seed 1\nuntil leader != none within 5s\nsettle\nas c1: put a 1 &");
    crank.run("delay c1->n1 " + std::string(delay));
    return crank.error("blame rev(n1) == 2");
  };

  EXPECT_EQ(blame_after("9998800us"), "");
  EXPECT_TRUE(says(blame_after("9998801us"), "this run does not end with n1.rev == 2"));
}

// Once nobody has the entry any more, no future has it.
TEST(Futures, TheCurveRisesWhereItWasDecided) {
  Crank crank = elected();
  crank.run("partition n3\nas c1: put a 1 --endpoints=n3 &\nrun 5ms\ncrash n3\nrun 3s\nheal");
  const std::string curve = crank.run("futures leader.version(\"a\") == 0 of 3");
  EXPECT_TRUE(says(curve, "of 3 futures so many end with")) << curve;
  EXPECT_TRUE(says(curve, "<- most was decided here")) << curve;
}

}  // namespace
}  // namespace orrery::lang
