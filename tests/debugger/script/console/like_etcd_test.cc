// What the console shows of faults, removal and elections agrees with a real etcd cluster.
#include <string>

#include <gtest/gtest.h>

#include "base/text.h"
#include "script/console/show/world_terms.h"
#include "sim/world_lookups.h"
#include "tests/debugger/script/console/console_fixture.h"

namespace orrery::script {
namespace {

std::uint32_t leader_of(const TestConsole& console) {
  return sim::leader_number(console.interpreter.world());
}

void expect_each_follower_can_win(const std::string& cluster, const std::string& fault) {
  TestConsole start;
  start.run(cluster + "\nput a 1\nsettle");
  for (std::uint32_t no = 1; no <= start.interpreter.world().member_count(); ++no) {
    if (no == leader_of(start)) continue;
    TestConsole console = start;
    console.run(text("{}\ncampaign n{}\nrun 90ms", fault, no));
    EXPECT_EQ(leader_of(console), no) << cluster << ", " << fault;
  }
}

// A member's ID comes from its URL and the second of the request, so adding n4 again proposes the removed ID.
void expect_removed_id_to_stay_out(const std::string& release, bool installs, bool replays) {
  TestConsole console;
  console.run(
      "cluster 3 --snapshot-count=3 --snapshot-catchup-entries=1 --strict-reconfig-check=false "
      "--as " +
      release);
  const std::string add = "member add n4 --peer-urls=http://127.0.0.1:42380 --via=n1";
  console.run("campaign n1\nrun 2s");
  if (installs) console.run("crash n3");
  console.run(add + " --learner\nmember remove n4 --via=n1");
  for (int i = 0; i < 8; ++i) console.run("put k v --via=n1");
  console.run(installs ? "run 150ms\nrestart n3\nrun 250ms" : "run 150ms");
  if (!replays) console.run("crash n3\nrestart n3");
  EXPECT_TRUE(has(console.run(add), "member not found"));
  if (replays) console.run("run 150ms\ncrash n3\nrestart n3");
  console.run("run 1s\nexpect n3.applied == n1.applied");
  EXPECT_EQ(console.run("print n3.voters"), "[\"n1\", \"n2\", \"n3\"]\n");
}

TEST(RemovedId, IsRejectedByAMemberThatStartedFromASnapshot) {
  for (const char* release : {"v3.4", "v3.5", "v3.6"}) {
    for (const bool installs : {false, true}) {
      for (const bool replays : {false, true}) {
        SCOPED_TRACE(text("{}, installs {}, replays {}", release, installs, replays));
        expect_removed_id_to_stay_out(release, installs, replays);
      }
    }
  }
}

// One follower in ten draws the shortest timeout, which fires at the tick that ends its lease.
TEST(Campaign, TheCampaignCommandElectsTheChosenFollowerWhenTheLeaderIsDownOrPartitioned) {
  for (int seed = 1; seed <= 12; ++seed) {
    for (const char* options : {"3", "3 --as v3.4.23", "5"}) {
      const std::string cluster = text("cluster {} --seed {}", options, seed);
      expect_each_follower_can_win(cluster, "crash leader");
      expect_each_follower_can_win(cluster, "partition leader");
    }
  }
}

TEST(Campaign, FollowersWithinTheLeaderLeaseIgnoreACandidatesVoteRequests) {
  TestConsole healthy = elected();
  const std::uint32_t leader = leader_of(healthy);
  const std::uint32_t other = leader % 3 + 1;
  TestConsole alone = healthy;

  healthy.run(text("campaign n{}\nrun 50ms", other));
  alone.run(text("crash leader\ncampaign n{} --alone\nrun 50ms", other));

  EXPECT_EQ(leader_of(healthy), leader);
  EXPECT_EQ(leader_of(alone), 0U);
}

TEST(MemberReferences, ACommandAcceptsAMemberExpressionAndRecordsTheResolvedName) {
  const TestConsole start = elected();
  const std::string leader = member_text(leader_of(start));
  for (const auto& [typed, recorded] :
       {std::pair{"crash leader", "crash " + leader},
        {"crash {leader} keep all", "crash " + leader + " keep all"},
        {"partition n1.lead", "partition " + leader},
        {"cut c1<->leader", "cut c1<->" + leader},
        {"hold leader apply", "hold " + leader + " apply"},
        {"get a --via=leader", "get a --endpoints=" + leader}}) {
    TestConsole console = start;
    console.run(typed);
    EXPECT_EQ(console.interpreter.timeline().branches()[0].commands.back().line, recorded);
  }
}

TEST(MemberReferences, AnExpressionThatDoesNotEvaluateToAMemberIsAnError) {
  EXPECT_TRUE(has(TestConsole().error("crash leader"), "leader refers to no member"));
  EXPECT_TRUE(has(elected().error("crash {1+1}"), "expected a member, but {1+1} is 2"));
}

TEST(MemberReferences, ATimedCrashRestartsTheSameMember) {
  TestConsole console = elected();
  const std::uint32_t leader = leader_of(console);
  console.run("when leader.rev == 2 crash leader for 4s\nput a 1 &\nrun 3s");
  EXPECT_FALSE(console.interpreter.world().member(leader).up());
  console.run("run 3s\nexpect all m: m.status == up");
}

TEST(CrashedMember, TheShowCommandPrintsTheRaftLogFromTheCrashedMembersDisk) {
  TestConsole console = elected();
  const std::string leader = member_text(leader_of(console));
  console.run("partition leader\nput lonely 2 --via=leader &\nrun 50ms");
  const std::string durable = console.run("print leader.durable");
  console.run("crash leader");

  const std::string logs = console.run("show logs");
  EXPECT_TRUE(has(logs, leader + " (down)") && has(logs, "put \"lonely\" \"2\"")) << logs;
  EXPECT_TRUE(has(console.run("show " + leader + " log"), "on disk   put \"lonely\""));
  EXPECT_EQ(console.run("print " + leader + ".durable"), durable);
}

TEST(RemovedMember, StopsWithoutAPanic) {
  TestConsole console = elected();
  const std::uint64_t id = console.interpreter.world().member(2).id().value();
  const std::string printed = console.run(
      text("run 6s\nmember remove {:x}\nrun 3s\nexpect n2.status == down\nshow\nshow n2", id));

  EXPECT_TRUE(has(printed, "n2 stopped: the member has been permanently removed")) << printed;
  EXPECT_FALSE(has(printed, "panic")) << printed;
}

TEST(RequireLeader, EndsTheWatchThreeElectionTimeoutsAfterTheLeaderIsLost) {
  TestConsole console = elected();
  console.run(
      "etcdctl watch a --via=n1\nwatch a --via=n1 --require-leader=false\n"
      "etcdctl watch a --via=n2\npartition n1\n"
      "until n1.lead == none within 3s\nrun 2500ms\nexpect not w1.canceled");

  EXPECT_TRUE(has(console.run("run 1s"), "watch was canceled (etcdserver: no leader)"));
  EXPECT_TRUE(has(console.run("etcdctl watch a --via=n1"), "no leader"));
  console.run("expect w1.canceled and not w2.canceled and not w3.canceled and w4.canceled");
  console.run("heal\nrun 3s\nput a 1\nsettle\nexpect n1.watchers == 1 and violations == 0");
}

TEST(FullWidthSigns, FullWidthPunctuationIsAcceptedOrQuotedInTheError) {
  elected().run(
      "put a b\nsettle\nexpect all m：m.rev ＝＝ 2\nexpect leader。value（\"a\"） == \"b\"");
  EXPECT_TRUE(has(parse_command_text("", "expect leader.value「a」").error().detail, "「"));
}

TEST(WatchNames, ContinueInOrderAfterHundredsOfWatches) {
  TestConsole console = elected();
  console.run("watch a --name w2\nrepeat 299 watch a &");
  EXPECT_TRUE(has(console.notes("watch a"), "w301"));
}

TEST(Releases, AreThePatchReleaseThatIsNamedUnlessExactIsOff) {
  TestConsole console;
  for (const char* flag : {"--as", "--preset"}) {
    console.run(text("cluster 1 {} v3.5.0", flag));
    EXPECT_EQ(console.interpreter.world().config().patch, 0) << flag;
    console.run(text("crash n1\nrestart n1 {} v3.5.21", flag));
    EXPECT_EQ(console.interpreter.world().member(1).plan().patch, 21) << flag;
    console.run(text("cluster 1 {} v3.5.0 --exact=false", flag));
    EXPECT_FALSE(console.interpreter.world().config().patch) << flag;
  }
}

TEST(Panics, NameTheBugSwitchThatCausesThemButNoOther) {
  TestConsole console;
  console.run("cluster 1 --preset v3.5.16\nput a 1\nfailpoint n1 defragdbFail return\ndefrag");
  EXPECT_TRUE(has(console.notes("put a 2"),
                  "n1 has a bug that is known to cause this panic: defrag_failure_leaves_nil_tx "
                  "(etcd #18810)\n"));

  console.run("restart n1\nrun 3s\nfailpoint n1 raftBeforeSave panic");
  EXPECT_FALSE(has(console.notes("put a 3"), "known to cause"));
  console.run("expect n1.status == panicked");
}

}  // namespace
}  // namespace orrery::script
