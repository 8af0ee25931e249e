// Tests the output and effect of individual console commands.
#include <string>

#include <gtest/gtest.h>

#include "tests/debugger/script/console/console_fixture.h"

namespace orrery::script {
namespace {

TEST(Commands, TheWhyCommandNamesTheHigherTermThatMadeALeaderStepDown) {
  TestConsole console = elected();
  console.run("partition n3\nuntil n1.role == leader or n2.role == leader within 9s\nheal");
  console.run("expect n3.role == leader");
  const std::string old_term = console.run("print n3.term");
  const std::string new_term = console.run("print max([n1.term, n2.term])");
  console.run("until n3.role != leader within 3s");

  const std::string why = console.run("why");

  const std::string first_reason = why.substr(why.find("\n  yes: ") + 1);
  const std::string expected = "  yes: the message's term is higher than this member's (m.term " +
                               new_term.substr(0, new_term.size() - 1) + ", raft.term " +
                               old_term.substr(0, old_term.size() - 1);
  EXPECT_TRUE(first_reason.starts_with(expected)) << why;
}

TEST(Commands, TheShowLogCommandNamesTheMemberInEachConfChange) {
  TestConsole console = elected();
  console.run("run 6s\nmember add n4 --peer-urls=http://127.0.0.1:42380\nsettle");
  EXPECT_TRUE(has(console.run("show n1 log"), "applied   add n4\n")) << console.run("show n1 log");
  for (const char* founder : {"add n1\n", "add n2\n", "add n3\n"}) {
    EXPECT_TRUE(has(console.run("show n1 log"), founder));
  }
}

TEST(Commands, AnUnknownReleaseIsReplacedByTheNearestWithANote) {
  TestConsole console = elected();

  console.run("crash n2");

  EXPECT_EQ(console.notes("restart n2 --as v3.5.99"),
            "there is no v3.5.99 in Orrery; the nearest known release is v3.5.37\n");
}

TEST(Commands, ACommandWithoutEffectSaysSoAndSucceeds) {
  TestConsole console = elected();
  const std::uint64_t steps = console.interpreter.world().steps();

  EXPECT_EQ(console.notes("heal"), "none of these links is cut\n");
  EXPECT_EQ(console.notes("clock n1 100%"), "n1's clock already runs at 100 percent\n");
  EXPECT_EQ(console.notes("release"), "none of those links or goroutines (lanes) is held\n");
  EXPECT_EQ(console.interpreter.world().steps(), steps);

  console.run("hold n1 apply\npartition n1");
  EXPECT_EQ(console.notes("hold n1 apply"), "those links or goroutines (lanes) are already held\n");
  EXPECT_EQ(console.notes("partition n1"), "these links are already cut\n");
  EXPECT_EQ(console.notes("campaign n3"), "n3 leads\n");
}

TEST(Commands, TheUntilCommandTimesOutWithAnErrorThatQuotesItsCondition) {
  TestConsole console = elected();
  const Outcome outcome = console.execute("until n2.applied > 99");
  ASSERT_TRUE(outcome.error);
  EXPECT_EQ(outcome.error->code, Errc::Budget);
  EXPECT_TRUE(has(outcome.error->detail, "n2.applied > 99 did not become true within 1h"))
      << outcome.error->detail;
  EXPECT_TRUE(has(outcome.error->detail, " against 99")) << outcome.error->detail;
  console.run("put a 1\nexpect rev(n2) == 2 or rev(n1) == 2");
}

TEST(Commands, TheShowCommandPrintsMembersByNameAndLeasesByHexId) {
  TestConsole console = elected();
  const std::string raft = console.run("show n3 raft");
  for (const char* name : {"\nn1: StateReplicate", "\nn2: StateReplicate", "\nn3: "}) {
    EXPECT_TRUE(has(raft, name)) << raft;
  }

  EXPECT_EQ(console.run("show n3 leases"), "no leases\n");
  const std::string granted = console.run("lease grant 60");
  const std::string id = granted.substr(6, 16);
  console.run("put a 1 --lease=" + id + "\nsettle\nrun 10s");
  EXPECT_EQ(console.run("show n3 leases"), "lease " + id + ": 60 s, 50 s left; keys \"a\"\n");
  EXPECT_TRUE(has(console.run("show n1 leases"), "the leader knows what is left"));
}

TEST(Commands, PollsAndProgramsHaveTheSameTermsAsWatches) {
  TestConsole console = elected();
  console.run(
      "poll /t/ --recursive --name p1\nagent /t/ --name a1\ninformer /t/ --name i1\nsettle");
  console.run("put /t/a x\nsettle\nput /t/b y\nsettle");
  console.run("expect p1.events == 2 and a1.events == 2 and i1.events == 2");
  console.run("expect p1.values == [\"x\", \"y\"] and i1.revisions == [2, 3] and a1.revision == 3");
  console.run("cancel i1\nexpect i1.canceled and not a1.canceled");
}

TEST(Commands, TheCampaignCommandStartsAnElectionAtOnce) {
  TestConsole console = elected();
  console.run("crash n3");
  const std::string output = console.run("campaign n2");
  EXPECT_TRUE(has(output, "run n2 node (tick)\n                  - n2@2 is pre-candidate\n"))
      << output;
  console.run("expect n2.role == precandidate");
  EXPECT_EQ(console.notes("campaign n2"), "n2 is already a candidate\n");
  EXPECT_EQ(console.error("campaign n3"), "t.crank:1:1: n3 is not up");
}

TEST(Commands, AJustStartedMemberAppliesCommittedEntriesBeforeItCampaigns) {
  TestConsole console;
  console.run("campaign n2");
  console.run("expect n2.role == precandidate and n2.applied == 3 and n1.applied == 0");
}

TEST(Commands, TheQuietlyCommandShowsOnlyErrorsAndRecordsTheInnerCommand) {
  TestConsole console = elected();
  const Outcome outcome = console.execute("quietly put hello world1");
  EXPECT_FALSE(outcome.error);
  EXPECT_TRUE(outcome.pieces.empty());
  console.run("expect leader.value(\"hello\") == \"world1\"");
  const sim::Branch& branch = console.interpreter.timeline().branches()[0];
  EXPECT_EQ(branch.commands.back().line, "put hello world1");
  EXPECT_EQ(console.error("quietly expect rev(n1) == 9"),
            "t.crank:1:1: expectation failed: n1.rev == 9: 2 against 9");
  EXPECT_FALSE(parse_command_text("t.crank", "quietly putt a b"));
}

TEST(Commands, TheShowLogsCommandPrintsAllMembersLogsSideBySide) {
  TestConsole console = elected();
  console.run("partition n3\nput a lost --via=n3 --client=c2 &\nuntil n3.last > n1.last within 1s");
  console.run("until any m in [n1, n2]: m.role == leader within 9s\nput a kept --via=n1\nrun 1s");
  const std::string logs = console.run("show logs");
  EXPECT_TRUE(logs.starts_with("index  n1            n2            n3            entry\n")) << logs;
  EXPECT_TRUE(has(logs, "n3: put \"a\" \"lost\"; n1, n2: empty, of a new leader")) << logs;
}

TEST(Commands, TheElectionTimeoutFlagConfiguresTheCluster) {
  TestConsole console;
  console.run("cluster 3 --election-timeout=5s\nrun 4s\nexpect leader == none");
  EXPECT_EQ(console.interpreter.world().config().settings.raft.election_ticks, 50);
  EXPECT_FALSE(parse_command_text("t.crank", "cluster 3 --election-timeout=50ms"));
}

TEST(Commands, TheClusterCommandRejectsUnsupportedOrInvalidFlagsWithASpecificError) {
  for (const auto& [flags, expected] : std::vector<std::pair<std::string, std::string>>{
           {"--unsafe-no-fsync", "unknown flag --unsafe-no-fsync"},
           {"--feature-gates=StopGRPCServiceOnDefrag=true", "does not support the feature gate"},
           {"--heartbeat-interval=0", "a positive --heartbeat-interval"},
           {"--heartbeat-interval=1500us", "whole milliseconds"},
           {"--heartbeat-interval=300", "--election-timeout from 1500ms"},
           {"--backend-batch-interval=5", "a duration"},
           {"--auto-compaction-retention=soon", "--auto-compaction-retention"},
           {"--experimental-enable-lease-checkpoint-persist", "requires"}}) {
    const auto parsed = parse_command_text("t.crank", "cluster 3 " + flags);
    ASSERT_FALSE(parsed) << flags;
    EXPECT_TRUE(has(parsed.error().detail, expected)) << parsed.error().detail;
  }
}

}  // namespace
}  // namespace orrery::script
