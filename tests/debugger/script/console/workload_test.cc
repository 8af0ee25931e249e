// Tests the commands behind the debugger's forms: workload, stall, slow watches, compaction and partitions.
#include <string>

#include <gtest/gtest.h>

#include "script/runs/run_file.h"
#include "tests/debugger/script/console/console_fixture.h"

namespace orrery::script {
namespace {

void expect_replays(const TestConsole& console) {
  const auto replayed = replay("t.orrery", record(console.interpreter.timeline()));
  ASSERT_TRUE(replayed) << replayed.error().detail;
  EXPECT_EQ(replayed->world().digest(), console.interpreter.world().digest());
}

TEST(Workloads, HaveTheRequestedSizeAndEveryKindOfWatcher) {
  TestConsole console;
  console.run("workload --keys 300 --watchers 20 --deletes 7\nsettle");
  console.run("expect n1.keys == 293 and count(watches) == 20 and w1.events > 0");
  int single = 0;
  int prefix = 0;
  int range = 0;
  for (const auto& [key, watcher] :
       console.interpreter.world().member(1).running().watches.watchers()) {
    const bool is_prefix =
        watcher.range_end.view() == rpc::prefix_end(std::string(watcher.key.view()));
    single += watcher.is_single() ? 1 : 0;
    prefix += is_prefix ? 1 : 0;
    range += !watcher.is_single() && !is_prefix ? 1 : 0;
  }
  EXPECT_GT(single, 0);
  EXPECT_GT(prefix, 0);
  EXPECT_GT(range, 0);
  expect_replays(console);
}

TEST(Workloads, TheSameSeedGivesTheSameWorkloadAndAnotherSeedADifferentOne) {
  const auto digest_with = [](const std::string& seed) {
    TestConsole console;
    console.run("cluster 1\nworkload --keys 20 --watchers 12 --seed " + seed);
    return console.interpreter.world().digest();
  };
  EXPECT_EQ(digest_with("1"), digest_with("1"));
  EXPECT_NE(digest_with("1"), digest_with("2"));
}

TEST(Workloads, MoreThanTenThousandKeysAreRejected) {
  EXPECT_FALSE(parse_command_text("", "workload --keys 10001"));
}

TEST(Workloads, StopWhenARequestFailsOrABreakpointIsHit) {
  TestConsole console = elected();
  console.run("break key /registry/pods/db-0");
  EXPECT_TRUE(has(console.notes("workload"), "stopped at a breakpoint"));
  console.run("delete\ncrash n2\ncrash n3");
  EXPECT_TRUE(has(console.error("workload"), "one of its requests failed"));
}

TEST(Stall, TheStallCommandMakesAWatcherAVictimThatCatchesUpWhenResumed) {
  for (const std::string watch :
       {"a", "a --prefix --slow", "a b --window 100", "a --small-buffers", "\"\" --prefix"}) {
    TestConsole console;
    console.run("cluster 1\nsettle\nwatch " + watch +
                "\nstall w1\nexpect victims == 1 and n1.rev < 200");
    EXPECT_TRUE(has(console.run("show server-log"), "slow_watcher_total\":1"));
    console.run("resume w1\nrun 1s\nexpect victims == 0 and w1.events == n1.rev - 1");
  }
  EXPECT_TRUE(has(TestConsole().error("stall w1"), "there is no open watch w1"));
}

TEST(Stall, StopsWhenACompactionEndsTheWatch) {
  TestConsole console;
  console.run(
      "cluster 1\nsettle\nrepeat 4 put a %\ncompact 4\nhold n1 sync-watchers\nwatch a --rev 2\n"
      "pause w1\nrelease");
  EXPECT_TRUE(has(console.error("stall w1"), "needs a compacted revision"));
  console.run("expect n1.rev < 200");
}

TEST(SlowWatches, ReadNothingUntilResumed) {
  TestConsole console = elected();
  console.run(
      "watch a --slow\nput a 1\nrun 1s\nexpect w1.events == 0\nresume w1\nexpect w1.events == 1");
  expect_replays(console);
}

TEST(SlowWatches, WithSmallBuffersBecomeVictimsWithinTenPutsAndLoseNothing) {
  for (const std::string key : {"a", "/registry/pods/kube-system/coredns-5d78c9869d-x7k2p"}) {
    TestConsole console = elected();
    // The first watch opens the connection, and keeps etcd's sizes.
    console.run(text("watch {0} --slow\nwatch {0} --slow --small-buffers", key));
    console.run("repeat 10 put " + key + " %\nrun 1s");
    console.run("expect w1.pool == synced and victims == 1");
    console.run("resume w2\nrun 1s\nexpect w2.pool == synced and w2.events == 10");
    expect_replays(console);
  }
}

TEST(SlowWatches, SmallBuffersBelongToTheWatchThatOpensTheStream) {
  TestConsole console = elected();
  console.run("watch a --small-buffers\nwatch b --with w1\nrepeat 20 put b %\nrun 1s");
  console.run("expect w2.events == 20");
  const auto refused = parse_command_text("", "watch c --with w1 --small-buffers");
  ASSERT_FALSE(refused);
  EXPECT_TRUE(has(refused.error().detail, "belong to the stream"));
}

TEST(Compactions, TheCompactCommandCanCrashAMemberBetweenTwoBatches) {
  TestConsole console = elected();
  console.run("repeat 9 put a %\nmark written\nback 5\nput b 1\nswitch main");
  console.run("compact 9 --batch-limit 2 --crash n2\nexpect n2.status == down");
  const sim::World before =
      console.interpreter.world_at(console.interpreter.timeline().position() - 1);
  EXPECT_GT(before.member(2).running().compact.jobs.front().job.rows_deleted, 0U);
  console.run("restart n2\nrun 1s\nexpect hashkv(n2) == hashkv(n1)");
  EXPECT_TRUE(has(console.run("show server-log n2"), "resume scheduled compaction"));
  EXPECT_EQ(console.interpreter.timeline().branches().size(), 2U);
  expect_replays(console);
  EXPECT_TRUE(has(console.error("compact 10 --batch-limit 3"), "already compacted"));
  console.run("compact 10 --batch-limit 2\njump written");
  EXPECT_FALSE(parse_command_text("", "compact 9 --at raftBeforeSave"));
  EXPECT_FALSE(parse_command_text("", "compact 9 --crash n1 --at nowhere"));
}

TEST(Partitions, AOneWayPartitionDropsOnlyMessagesSentByTheFirstGroup) {
  for (const char* line : {"partition --one-way n1 | n2 n3", "partition n1 --one-way"}) {
    TestConsole console = elected();
    console.run(line);
    const sim::Network& network = console.interpreter.world().network();
    EXPECT_EQ(network.cuts().size(), 2U);
    EXPECT_TRUE(network.is_cut(server::member_address(1), server::member_address(2)));
    EXPECT_FALSE(network.is_cut(server::member_address(2), server::member_address(1)));
  }
}

}  // namespace
}  // namespace orrery::script
