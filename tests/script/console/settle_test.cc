// Tests when a world counts as settled, and what a command waits for.
#include <string>

#include <gtest/gtest.h>

#include "script/console/leader_retry.h"
#include "tests/script/console/console_fixture.h"

namespace orrery::script {
namespace {

// Its snapshot is held, so it cannot catch up until that is released.
TEST(Settle, DoesNotWaitForAMemberWhoseSnapshotIsHeld) {
  Stepping stepping;
  stepping.run("cluster 3 --seed 1 --snapshot-count 3 --snapshot-catchup-entries 1");
  stepping.run("until leader != none within 5s\nsettle\nexpect leader == n3");
  stepping.run("hold n3->n1 MsgSnap\npartition n1\nrepeat 12 put k % --endpoints=n3\nheal");

  EXPECT_EQ(stepping.error("settle"), "");

  stepping.run(
      "expect rev(n1) == 1 and rev(n3) == 13\nrelease n3->n1 MsgSnap\nsettle\nexpect rev(n1) == "
      "13");
}

// A learner never requests votes, so no member tells it of its removal.
TEST(Settle, DoesNotWaitForALearnerThatWasRemovedWhilePartitioned) {
  Stepping stepping = elected();
  stepping.run("run 6s");
  const std::string added =
      stepping.run("member add n4 --learner --peer-urls=http://127.0.0.1:42380");
  const std::string id = added.substr(7, added.find(' ', 7) - 7);  // "Member 1234 added"
  stepping.run("join n4\nsettle\npartition n4\nmember remove " + id + "\nheal");

  EXPECT_EQ(stepping.error("settle"), "");

  stepping.run("expect n4.applied < leader.applied");
}

// Its vote request has not been sent yet, which counts as settled unless the caller asks to finish elections.
TEST(Settle, FinishesAnElectionIfAskedTo) {
  Stepping stepping = elected();
  const std::string other = stepping.run("print leader == n2") == "true\n" ? "n3" : "n2";
  stepping.run("campaign " + other);

  stepping.run("settle");
  EXPECT_EQ(stepping.run("print " + other + ".role == follower"), "false\n");
  const auto again = once_more(stepping.interpreter, parse_command_text("t", "settle")->body);
  ASSERT_TRUE(again);
  EXPECT_EQ(again->lines, std::vector<std::string>{"settle election"});
  stepping.run(again->lines.front());

  EXPECT_EQ(stepping.run("print " + other + ".role == follower or " + other + ".role == leader"),
            "true\n");
  EXPECT_FALSE(once_more(stepping.interpreter, parse_command_text("t", "settle")->body));
}

// Only the partitioned member requests votes, and it will do so forever.
TEST(Settle, DoesNotWaitForAMemberThatCannotBeElected) {
  Stepping stepping = elected();
  const std::string other = stepping.run("print leader == n2") == "true\n" ? "n3" : "n2";
  stepping.run("partition " + other + "\nuntil " + other + ".role != follower within 10s");

  EXPECT_EQ(stepping.error("settle election"), "");
}

TEST(Settle, WaitsForALeaderWithAQuorumOnlyIfAskedTo) {
  Stepping stepping = elected();
  const std::string isolated = stepping.run("print leader");
  stepping.run("partition leader\nsettle election");
  EXPECT_EQ(stepping.run("print leader"), isolated);

  stepping.run("settle quorum");
  EXPECT_NE(stepping.run("print leader"), isolated);
  EXPECT_EQ(stepping.run("put a 1 --endpoints=leader"), "OK\n");

  stepping.run("partition leader");
  EXPECT_TRUE(has(stepping.error("settle quorum"), "leader"));
}

TEST(Watches, ExistWhenTheCommandReturnsUnlessItRunsInTheBackground) {
  Stepping stepping = elected();
  stepping.run("watch k --name w1\nexpect w1.pool == synced");
  const std::uint64_t steps = stepping.interpreter.world().steps();

  stepping.run("watch k --name w2 &");

  EXPECT_EQ(stepping.interpreter.world().steps(), steps + 1);
}

TEST(StepStory, SaysSoWhenNothingIsLeftToNarrate) {
  Stepping stepping = elected();
  EXPECT_EQ(stepping.notes("step story"), "nothing but heartbeats will happen by itself\n");
}

// The lease runs out tomorrow; until then there are only heartbeats, but something is still to come.
TEST(StepStory, GivesUpAfterManyStepsWithoutNarration) {
  Stepping stepping = elected();
  stepping.run("lease grant 86400\nsettle");
  EXPECT_EQ(stepping.notes("step story"), "20000 smaller steps, and nothing to tell\n");
}

// The cursor looks at the past, and callers go on at the tip.
TEST(LiveLine, LiveRequestsDoNotMoveACursorThatIsInThePast) {
  Stepping stepping = elected();
  ASSERT_TRUE(stepping.interpreter.begin_live_line());
  const std::size_t tip = stepping.interpreter.timeline().position();
  stepping.run("back 5");

  const Outcome outcome = stepping.interpreter.let_in(sim::Crash{.member = 1, .survivors = {}}, "");

  EXPECT_FALSE(outcome.error);
  EXPECT_EQ(stepping.interpreter.timeline().position(), tip - 5);
  EXPECT_EQ(stepping.interpreter.timeline().branches().size(), 1U);
  EXPECT_TRUE(stepping.interpreter.world().member(1).up());
  EXPECT_FALSE(stepping.interpreter.live_world().member(1).up());
}

}  // namespace
}  // namespace orrery::script
