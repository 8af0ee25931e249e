// Tests the debugger loop: breakpoints in both directions, pins, search and the server log.
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "narration/branch_summary.h"
#include "narration/step_granularity.h"
#include "script/console/debugger/history_scan.h"
#include "script/console/debugger/step_search.h"
#include "script/console/show/server_log.h"
#include "script/console/syntax/old_spellings.h"
#include "script/runs/debugger_setup.h"
#include "tests/debugger/script/console/console_fixture.h"

namespace orrery::script {
namespace {

std::size_t cursor_of(const TestConsole& console) {
  return console.interpreter.timeline().position();
}

// Repeats a command until it no longer stops at a breakpoint.
std::vector<std::size_t> stops_of(TestConsole& console, std::string_view line) {
  std::vector<std::size_t> stops;
  for (console.run(line); console.interpreter.break_met(); console.run(line)) {
    stops.push_back(cursor_of(console));
  }
  return stops;
}

class EachBreakpoint : public testing::TestWithParam<const char*> {};

TEST_P(EachBreakpoint, StopsAtTheSameStepsLiveReplayedAndInReverse) {
  TestConsole console = elected();
  const std::size_t start = cursor_of(console);
  console.run(GetParam());
  std::vector<std::size_t> live;
  for (const char* write : {"put a 1 &", "put b 1 &", "put a 2 &", "del a &"}) {
    console.run(write);
    for (const std::size_t stop : stops_of(console, "continue within 3s")) live.push_back(stop);
  }
  ASSERT_GE(live.size(), 2U);
  const std::size_t end = cursor_of(console);
  ASSERT_GT(end, 1024U) << "the run must span more than one checkpoint interval";
  EXPECT_EQ(console.interpreter.breakpoints()[0].hits, live.size());

  std::vector<std::size_t> reversed = stops_of(console, "reverse-continue");
  std::erase_if(reversed, [&](std::size_t stop) { return stop <= start; });
  EXPECT_EQ(std::vector(reversed.rbegin(), reversed.rend()), live);
  EXPECT_EQ(cursor_of(console), 0U);

  console.run("jump " + std::to_string(start));
  for (const std::size_t stop : live) {
    console.run("continue");
    EXPECT_EQ(cursor_of(console), stop);
    EXPECT_EQ(console.interpreter.breakpoint_set().stopped_by(), std::vector<std::uint64_t>{1});
    EXPECT_EQ(breakpoints_at(console.interpreter, stop), std::vector<std::uint64_t>{1});
  }
  EXPECT_EQ(console.interpreter.timeline().branches().size(), 1U);
}

INSTANTIATE_TEST_SUITE_P(Debugger, EachBreakpoint,
                         testing::Values("break key a", "break key a on n2", "break change n1.rev",
                                         "break n1.rev == 2 or n1.rev == 4",
                                         "break message MsgProp", "break message MsgApp n3->n1"));

TEST(Debugger, AKeyBreakpointHitsOncePerWriteOfThatKey) {
  TestConsole console = elected();
  console.run("break hit 9 key a\nput a 1\nput b 1\nput a 1\ndel a\ndel a\ncompact 5\nsettle");
  console.run("crash n1\nrestart n1\nsettle");
  EXPECT_EQ(console.run("breakpoints"), "1: key a changes (3 hits, stops from hit 9 on)\n");
}

TEST(Debugger, TheContinueCommandRunsPastTheRecordedStepsAndReportsWhenNoBreakpointIsHit) {
  TestConsole console = elected();
  const std::size_t end = cursor_of(console);
  console.run("break key a\njump 3\ncontinue steps 4");
  EXPECT_EQ(cursor_of(console), 7U);
  EXPECT_TRUE(has(console.notes("continue within 1s"), "no breakpoint was hit"));
  EXPECT_GT(cursor_of(console), end);
  EXPECT_EQ(console.interpreter.timeline().branches().size(), 1U);
  console.run("delete 1");
  EXPECT_TRUE(has(console.notes("rc"), "there are no breakpoints: stopped at the start"));
  EXPECT_TRUE(has(console.error("delete 1"), "there is no breakpoint 1"));
}

TEST(Debugger, InALabTheContinueCommandAdvancesTheLabOnlyWhenGivenNoArguments) {
  TestConsole console = elected();
  console.interpreter.enter_lab();
  const std::size_t start = cursor_of(console);
  EXPECT_TRUE(holds_alternative<Guidance>(console.execute("continue").demand));
  EXPECT_EQ(cursor_of(console), start);
  console.run("continue steps 2");
  EXPECT_EQ(cursor_of(console), start + 2);
}

TEST(Debugger, AViolationBreakpointStopsAtTheSameStepRunningForwardAndInReverse) {
  TestConsole console;
  console.run("cluster 1 --bug compact_drops_tombstone_at_rev\nsettle\nput a 1\ndel a");
  console.run("break violation\ncompact 3 &\ncontinue");
  ASSERT_TRUE(console.interpreter.break_met());
  const std::size_t found = cursor_of(console);
  EXPECT_EQ(console.interpreter.report(false).steps.front().position, found);
  console.run("jump 0\ncontinue");
  EXPECT_EQ(cursor_of(console), found);
  console.run("step 5\nreverse-continue");
  EXPECT_EQ(cursor_of(console), found);
}

TEST(Debugger, ABreakpointOnAnUnknownMessageTypeOrMemberIsRejected) {
  TestConsole console = elected();
  EXPECT_TRUE(has(console.error("break message MsgAppend"), "expected one of MsgProp, MsgApp,"));
  EXPECT_TRUE(has(console.error("break message MsgApp n1->n7"), "n7"));
  EXPECT_TRUE(has(console.error("break key a on n7"), "n7"));
  EXPECT_TRUE(console.interpreter.breakpoints().empty());
}

TEST(Debugger, TheLastChangeCommandGoesBackToEachChangeAndPinsShowOldAndNewValues) {
  TestConsole console = elected();
  console.run("pin n1.rev\npin leader\npin n1.rev\nput a 1\nput b 1\nsettle\nlast-change n1.rev");
  EXPECT_EQ(console.run("pins"), "1: n1.rev = 2 -> 3\n2: leader = n3\n");
  console.run("last-change key a on n1\nunpin 2");
  EXPECT_EQ(console.run("pins"), "1: n1.rev = 1 -> 2\n");
  EXPECT_TRUE(has(console.notes("last-change n1.rev"), "there is no step before"));
  console.run("crash n1");
  EXPECT_EQ(console.run("pins"), "1: n1.rev = 2 -> unknown\n");
}

TEST(Debugger, TheSearchCommandMatchesFaultsMessagesErrorsAndLogLinesOnTheWholeBranch) {
  TestConsole console = elected();
  console.run("put a 1\nget a --rev 99\ncrash n2\njump 0");
  EXPECT_TRUE(has(console.run("search fault"), "fault    crash n2"));
  EXPECT_TRUE(has(console.run("search FUTURE revision"), "error    c1 get a --rev=99"));
  EXPECT_TRUE(has(console.run("search became leader"), "log      n3 info"));
  const SearchResult votes = search_steps(console.interpreter, "msgvote", 1);
  EXPECT_EQ(votes.matches.size(), 1U);
  EXPECT_GT(votes.total, 1U);
  EXPECT_TRUE(has(console.notes("search no such text"), "nothing on this branch"));
  EXPECT_FALSE(parse_command_text("", "search"));
}

TEST(ServerLogs, RecordElectionsCompactionsSnapshotsAndRestarts) {
  TestConsole console;
  console.run("cluster 3 --snapshot-count 5 --snapshot-catchup-entries 2\nsettle election");
  console.run("until leader == n3 within 5s\ncrash n1\nrepeat 20 put a %\ncompact 9 --physical");
  console.run("restart n1\nrun 2s\ncrash n3\nrun 5s");
  const Digest digest = console.interpreter.world().digest();
  const std::string leader = console.run("show server-log n3");
  for (const char* line : {"starting local member", "is starting a new election at term 1",
                           "became leader at term 2", "elected leader", "saved snapshot",
                           "compacted Raft logs", R"(compact tree index {"revision":9})",
                           R"(finished scheduled compaction {"compact-revision":9})"}) {
    EXPECT_TRUE(has(leader, line)) << line << "\n" << leader;
  }
  EXPECT_FALSE(has(leader, "restarting"));
  const std::string follower = console.run("show n1 server-log");
  for (const char* line : {"restarting local member", "restored snapshot", "lost leader"}) {
    EXPECT_TRUE(has(follower, line)) << line << "\n" << follower;
  }
  EXPECT_EQ(console.interpreter.world().digest(), digest);
}

TEST(ServerLogs, WarnOfLateHeartbeatsAfterTwoIntervalsAndOfFsyncsOverOneSecond) {
  constexpr const char* kLate = "leader failed to send out heartbeat on time";
  TestConsole console = elected();
  console.run("disk n3 slow 50ms\nput a 1 --via=n3\nrun 1s");
  EXPECT_FALSE(has(console.run("show server-log"), kLate));
  console.run("disk n3 slow 500ms\nput a 2 --via=n3\nrun 2s");
  EXPECT_TRUE(has(console.run("show server-log n3"), kLate));
  console.run("disk n3 ok\ndisk n1 slow 1500ms\nrun 2s");
  EXPECT_FALSE(has(console.run("show server-log"), "slow fdatasync"));
  console.run("put a 3 --via=n3\nrun 2s");
  const std::string follower = console.run("show server-log n1");
  EXPECT_TRUE(has(follower, R"(slow fdatasync {"took":"1.5s","expected-duration":"1s"})"));
  EXPECT_FALSE(has(follower, kLate));
}

TEST(ServerLogs, WarnOfAReadWithoutAQuorumAndOfALeaderThatStepsDown) {
  TestConsole console = elected();
  console.run("partition n3\nrun 3s\nget a --endpoints=n3 --command-timeout 10s");
  const std::string log = console.run("show server-log n3");
  for (const char* line :
       {"since quorum is not active", "waiting for ReadIndex response took too long",
        "timed out waiting for read index response", "apply request took too long"}) {
    EXPECT_TRUE(has(log, line)) << line << "\n" << log;
  }
  EXPECT_FALSE(has(console.run("show server-log n1"), "took too long"));
}

TEST(ServerLogs, WarnOfASlowFsyncOnlyWhenItEndsEvenIfTheDiskIsRepairedSooner) {
  TestConsole console = elected();
  console.run("disk n1 slow 3s for 1s\nput a 1 --via=n3\nrun 2s");
  EXPECT_FALSE(has(console.run("show server-log n1"), "slow fdatasync"));
  console.run("run 2s");
  EXPECT_TRUE(has(console.run("show server-log n1"), R"(slow fdatasync {"took":"3s")"));
}

TEST(ServerLogs, ARewindForgetsTheLaterHeartbeats) {
  TestConsole console = elected();
  ServerLog cached;
  for (const char* line : {"run 1s", "mark calm", "run 2s", "jump calm", "disk n3 slow 500ms",
                           "put a 1 --via=n3", "run 1s"}) {
    console.run(line);
    const sim::Timeline& timeline = console.interpreter.timeline();
    EXPECT_EQ(cached.lines(timeline, 0), ServerLog().lines(timeline, 0)) << line;
  }
}

TEST(ClientTerms, WroteCountsOnlyAcknowledgedPutsOfThatKey) {
  TestConsole console = elected();
  console.run("expect c1.wrote(\"a\") == \"\"\nput a 1\nput b 2\nexpect c1.wrote(\"a\") == \"1\"");
  console.run("cut n1->c1\nput a 3 --via=n1 &\nrun 6s");
  console.run("expect leader.value(\"a\") == \"3\" and c1.wrote(\"a\") == \"1\"");
}

TEST(ClientTerms, ReadBackIgnoresReadsFromBeforeThePut) {
  TestConsole console = elected();
  console.run("put a 1\nget a\nput a 2\nexpect c1.read_back(\"a\") == \"\"");
  console.run("get a\nexpect c1.read_back(\"a\") == \"2\"");
}

TEST(LatencyTerms, ASlowDiskDelaysOnlyTheRequestsThatWaitForIt) {
  TestConsole console = elected();
  console.run("expect c1.latency == 0s\ndisk n1 slow 300ms");
  console.run("expect n1.fsync_latency == 300ms and n2.fsync_latency < 10ms");
  console.run("put a 1 --via=n3\nexpect c1.latency > 0s and c1.latency < 10ms\nrun 2s");
  console.run("put a 2 --via=n1\nexpect c1.latency >= 300ms");
  console.run("member list --via=n3\nexpect c1.latency < 10ms");
  console.run(R"(expect c1.latency("a") >= 300ms and c1.latency("b") == 0s)");
}

TEST(ServerLogs, ACachedServerLogEqualsAFreshOneAfterJumpsAndBranchSwitches) {
  TestConsole console = elected();
  ServerLog cached;
  for (const char* line : {"crash n3", "run 4s", "back 200", "jump 150", "restart n3", "jump 20",
                           "crash n1", "run 4s", "switch main"}) {
    (void)console.execute(line);
    const sim::Timeline& timeline = console.interpreter.timeline();
    EXPECT_EQ(cached.lines(timeline, 0), ServerLog().lines(timeline, 0)) << line;
  }
}

TEST(StepGranularity, SteppingStopsBetweenTheBatchesOfACompaction) {
  TestConsole console;
  console.run("cluster 1 --compaction-batch-limit 2\nrepeat 9 put a %\nsettle\ncompact 9 &");
  std::vector<std::size_t> inside;
  std::uint64_t deleted = 0;
  for (int press = 0; press < 30; ++press) {
    const std::size_t steps = narration::look_ahead(console.interpreter.world()).steps();
    if (steps > 0) console.run("step " + std::to_string(steps));
    const server::CompactLane& lane = console.interpreter.world().member(1).running().compact;
    if (lane.jobs.empty() || lane.phase != server::CompactLane::Phase::Batch) continue;
    inside.push_back(cursor_of(console));
    deleted = lane.jobs.front().job.rows_deleted;
  }
  ASSERT_GE(inside.size(), 2U);
  EXPECT_GT(deleted, 0U);
  narration::BranchSummary recorded;
  recorded.follow(console.interpreter.timeline(), 100'000);
  for (const std::size_t stop : inside) EXPECT_EQ(recorded.stop_after(stop - 1), stop);
}

TEST(Spellings, AnOldWordIsRefusedWithTheLineToWriteInstead) {
  for (const auto& [old, current] :
       {std::pair("cluster 3 --quirk=none", "cluster 3 --bug=none"),
        {"repeat 2 restart n1 --quirk none", "restart n1 --bug none"},
        {"claims", "invariants"},
        {"forget 2", "delete 2"},
        {"door open 2379", "listen 2379"},
        {"door close", "listen close"},
        {"limit deeds 3", "limit operations 3"},
        {"monkey --deeds=3", "monkey --operations=3"},
        {"expect count(n1.quirks) == 0", "expect count(n1.bugs) == 0"},
        {"always consistent: n1.consistent > 0", "always consistent: n1.consistent_index > 0"}}) {
    const auto command = parse_command_text("", old);
    ASSERT_FALSE(command) << old;
    EXPECT_TRUE(command.error().detail.ends_with(current)) << command.error().detail;
    EXPECT_TRUE(in_current_spelling(old).ends_with(current)) << old;
  }
}

TEST(Spellings, KeysValuesNamesAndCommentsKeepTheirWords) {
  const std::string lines =
      "# claims\r\nput n1.consistent quirks\nforget claims\n\nanswer 2) it is consistent\nquirks";
  EXPECT_EQ(in_current_spelling(lines), lines);
}

TEST(Spellings, ASavedRunOpensWithItsOldWordsConverted) {
  const auto run = read_run(
      "old.orrery", "orrery 1\nrelease 0.4.5\nschedule 1\n\n> restart n1 --quirk=none\n\nend 0\n");
  ASSERT_TRUE(run) << run.error().detail;
  EXPECT_EQ(run->commands.at(0).text, "restart n1 --bug=none");

  const TestConsole console;
  const RecordedProbe pin{.kind = RecordedProbe::Kind::Pin, .label = "1", .text = "n1.consistent"};
  const auto parsed = parse_setup("old.orrery", {.probes = {pin}}, console.interpreter.timeline());
  ASSERT_TRUE(parsed) << parsed.error().detail;
  EXPECT_EQ(to_text(parsed->setup.pins.at(0).expression), "n1.consistent_index");
}

}  // namespace
}  // namespace orrery::script
