// Tests when a world counts as settled, and what a command waits for.
#include <string>

#include <gtest/gtest.h>

#include "tests/debugger/script/console/console_fixture.h"

namespace orrery::script {
namespace {

// Its snapshot is held, so it cannot catch up until that is released.
TEST(Settle, DoesNotWaitForAMemberWhoseSnapshotIsHeld) {
  TestConsole console;
  console.run("cluster 3 --seed 1 --snapshot-count 3 --snapshot-catchup-entries 1");
  console.run("until leader != none within 5s\nsettle\nexpect leader == n3");
  console.run("hold n3->n1 MsgSnap\npartition n1\nrepeat 12 put k % --endpoints=n3\nheal");

  EXPECT_EQ(console.error("settle"), "");

  console.run(
      "expect rev(n1) == 1 and rev(n3) == 13\nrelease n3->n1 MsgSnap\nsettle\nexpect rev(n1) == "
      "13");
}

// A learner never requests votes, so no member tells it of its removal.
TEST(Settle, DoesNotWaitForALearnerThatWasRemovedWhilePartitioned) {
  TestConsole console = elected();
  console.run("run 6s");
  const std::string added =
      console.run("member add n4 --learner --peer-urls=http://127.0.0.1:42380");
  const std::string id = added.substr(7, added.find(' ', 7) - 7);  // "Member 1234 added"
  console.run("join n4\nsettle\npartition n4\nmember remove " + id + "\nheal");

  EXPECT_EQ(console.error("settle"), "");

  console.run("expect n4.applied < leader.applied");
}

// Its vote request has not been sent yet, so nothing is in flight.
TEST(Settle, FinishesAnElection) {
  TestConsole console = elected();
  const std::string other = console.run("print leader == n2") == "true\n" ? "n3" : "n2";

  console.run("campaign " + other + "\nsettle");

  EXPECT_EQ(console.run("print " + other + ".role == follower or " + other + ".role == leader"),
            "true\n");
}

// Only the partitioned member requests votes, and it will do so forever.
TEST(Settle, DoesNotWaitForAMemberThatCannotBeElected) {
  TestConsole console = elected();
  const std::string other = console.run("print leader == n2") == "true\n" ? "n3" : "n2";
  console.run("partition " + other + "\nuntil " + other + ".role != follower within 10s");

  EXPECT_EQ(console.error("settle election"), "");
}

TEST(Settle, WaitsForALeaderWithAQuorumOnlyIfAskedTo) {
  TestConsole console = elected();
  const std::string isolated = console.run("print leader");
  console.run("partition leader\nsettle election");
  EXPECT_EQ(console.run("print leader"), isolated);

  console.run("settle quorum");
  EXPECT_NE(console.run("print leader"), isolated);
  EXPECT_EQ(console.run("put a 1 --endpoints=leader"), "OK\n");

  console.run("partition leader");
  EXPECT_TRUE(has(console.error("settle quorum"), "leader"));
}

TEST(Watches, ExistWhenTheCommandReturnsUnlessItRunsInTheBackground) {
  TestConsole console = elected();
  console.run("watch k --name w1\nexpect w1.pool == synced");
  const std::uint64_t steps = console.interpreter.world().steps();

  console.run("watch k --name w2 &");

  EXPECT_EQ(console.interpreter.world().steps(), steps + 1);
}

TEST(StepStory, SaysSoWhenNothingIsLeftToNarrate) {
  TestConsole console = elected();
  EXPECT_EQ(console.notes("step story"), "nothing but heartbeats will happen by itself\n");
}

// The lease runs out tomorrow; until then there are only heartbeats, but something is still to come.
TEST(StepStory, GivesUpAfterManyStepsWithoutNarration) {
  TestConsole console = elected();
  console.run("lease grant 86400\nsettle");
  EXPECT_EQ(console.notes("step story"), "20000 smaller steps, and nothing to tell\n");
}

// The cursor looks at the past, and callers go on at the tip.
TEST(LiveLine, LiveRequestsDoNotMoveACursorThatIsInThePast) {
  TestConsole console = elected();
  ASSERT_TRUE(console.interpreter.begin_live_line());
  const std::size_t tip = console.interpreter.timeline().position();
  console.run("back 5");

  const Outcome outcome = console.interpreter.let_in(sim::Crash{.member = 1, .survivors = {}}, "");

  EXPECT_FALSE(outcome.error);
  EXPECT_EQ(console.interpreter.timeline().position(), tip - 5);
  EXPECT_EQ(console.interpreter.timeline().branches().size(), 1U);
  EXPECT_TRUE(console.interpreter.world().member(1).up());
  EXPECT_FALSE(console.interpreter.live_world().member(1).up());
}

}  // namespace
}  // namespace orrery::script
