// When there is nothing left to do, and what a line waits for.
#include <string>

#include <gtest/gtest.h>

#include "script/console/leader_retry.h"
#include "tests/script/console/console_fixture.h"

namespace orrery::lang {
namespace {

// Its snapshot is in somebody's hand; until that opens, no time will bring it the entries.
TEST(Settle, WhoNeedsASnapshotThatIsHeldKeepsNobodyWaiting) {
  Crank crank;
  crank.run("cluster 3 --seed 1 --snapshot-count 3 --snapshot-catchup-entries 1");
  crank.run("until leader != none within 5s\nsettle\nexpect leader == n3");
  crank.run("hold n3->n1 MsgSnap\npartition n1\nrepeat 12 put k % --endpoints=n3\nheal");

  EXPECT_EQ(crank.error("settle"), "");

  crank.run(
      "expect rev(n1) == 1 and rev(n3) == 13\nrelease n3->n1 MsgSnap\nsettle\nexpect rev(n1) == "
      "13");
}

// It never asks for votes, so that nobody tells it.
TEST(Settle, ALearnerThatWasRemovedWhileItWasCutOffIsForgotten) {
  Crank crank = elected();
  crank.run("run 6s");
  const std::string added = crank.run("member add n4 --learner --peer-urls=http://127.0.0.1:42380");
  const std::string id = added.substr(7, added.find(' ', 7) - 7);  // "Member 1234 added"
  crank.run("join n4\nsettle\npartition n4\nmember remove " + id + "\nheal");

  EXPECT_EQ(crank.error("settle"), "");

  crank.run("expect n4.applied < leader.applied");
}

// Its request for votes hasn't gone out yet: that is settled as long as nobody wants the election itself.
TEST(Settle, SeesAnElectionThroughWhereItIsToldTo) {
  Crank crank = elected();
  const std::string other = crank.run("print leader == n2") == "true\n" ? "n3" : "n2";
  crank.run("campaign " + other);

  crank.run("settle");
  EXPECT_EQ(crank.run("print " + other + ".role == follower"), "false\n");
  const auto again = once_more(crank.interpreter, parse_command_text("t", "settle")->body);
  ASSERT_TRUE(again);
  EXPECT_EQ(again->lines, std::vector<std::string>{"settle election"});
  crank.run(again->lines.front());

  EXPECT_EQ(crank.run("print " + other + ".role == follower or " + other + ".role == leader"),
            "true\n");
  EXPECT_FALSE(once_more(crank.interpreter, parse_command_text("t", "settle")->body));
}

// Nobody but the one who is cut off asks for votes, and he will for ever.
TEST(Settle, WhoCannotBeElectedKeepsNobodyWaiting) {
  Crank crank = elected();
  const std::string other = crank.run("print leader == n2") == "true\n" ? "n3" : "n2";
  crank.run("partition " + other + "\nuntil " + other + ".role != follower within 10s");

  EXPECT_EQ(crank.error("settle election"), "");
}

TEST(Watches, AreThereWhenTheirLineIsOverUnlessItIsInTheBackground) {
  Crank crank = elected();
  crank.run("watch k --name w1\nexpect w1.pool == synced");
  const std::uint64_t steps = crank.interpreter.world().steps();

  crank.run("watch k --name w2 &");

  EXPECT_EQ(crank.interpreter.world().steps(), steps + 1);
}

TEST(StepStory, SaysSoWhenNothingIsLeftToTell) {
  Crank crank = elected();
  EXPECT_EQ(crank.notes("step story"), "nothing but heartbeats will happen by itself\n");
}

// The lease runs out tomorrow; until then there are only heartbeats, but something is still to come.
TEST(StepStory, GivesUpWhereNothingIsToldForVeryLong) {
  Crank crank = elected();
  crank.run("lease grant 86400\nsettle");
  EXPECT_EQ(crank.notes("step story"), "20000 smaller steps, and nothing to tell\n");
}

// The cursor looks at the past, and callers go on at the tip.
TEST(LiveLine, WhoeverIsLetInMovesNobodysCursor) {
  Crank crank = elected();
  ASSERT_TRUE(crank.interpreter.begin_live_line());
  const std::size_t tip = crank.interpreter.timeline().position();
  crank.run("back 5");

  const Outcome outcome = crank.interpreter.let_in(sim::Crash{.member = 1, .survivors = {}}, "");

  EXPECT_FALSE(outcome.error);
  EXPECT_EQ(crank.interpreter.timeline().position(), tip - 5);
  EXPECT_EQ(crank.interpreter.timeline().branches().size(), 1U);
  EXPECT_TRUE(crank.interpreter.world().member(1).up());
  EXPECT_FALSE(crank.interpreter.live_world().member(1).up());
}

}  // namespace
}  // namespace orrery::lang
