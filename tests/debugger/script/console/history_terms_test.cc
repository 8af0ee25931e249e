// Tests the conditions about a member's log, about etcd's own assertions, and about the files of a stopped member.
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "script/console/show/known_messages.h"
#include "tests/debugger/script/console/console_fixture.h"

namespace orrery::script {
namespace {

using testing::HasSubstr;

TEST(Logged, IsTrueFromTheStepThatLogsTheLine) {
  TestConsole console = elected();
  console.run(R"(expect not logged("lost leader"))");
  console.run("mark before\ncrash n3\nuntil logged(\"lost leader\") within 5s");
  console.run(
      R"(expect not n3.logged("lost leader") and logged("RAFT.NODE: ... lost leader ... at term"))");
  console.run("back\nexpect not logged(\"lost leader\")");
  console.run("jump before\nrun 3s\nexpect not logged(\"lost leader\")");
}

TEST(Logged, ComparesWholeNumbers) {
  TestConsole console = elected();
  console.run(
      R"(expect n3.logged("became leader at term 2") and not logged("became leader at term 22"))");
}

TEST(Logged, StopsABreakpointInRecordedStepsAndViolatesAnInvariant) {
  TestConsole console = elected();
  console.run(
      "mark before\ncrash n3\nrun 3s\njump before\nbreak logged(\"lost leader\")\ncontinue");
  EXPECT_TRUE(console.interpreter.break_met());

  TestConsole other = elected();
  other.run("always calm: not logged(\"lost leader\")\ncrash n3");
  EXPECT_THAT(other.error("run 3s"), HasSubstr("always calm"));
}

TEST(Logged, RefusesATextThatNoMemberCanLog) {
  TestConsole console = elected();
  for (const std::string command : {"expect not", "always calm: not", "until", "break", "print"}) {
    EXPECT_THAT(console.error(command + R"( logged("lost leadr"))"),
                HasSubstr(R"(did you mean "raft.node: ... lost leader ... at term"?)"));
  }
  EXPECT_THAT(console.error(R"(expect logged(""))"), HasSubstr("no simulated member can log"));
  EXPECT_THAT(console.error(R"(expect fails_verify("lost leader"))"), HasSubstr("no assertion"));
}

TEST(Logged, AcceptsEveryLineThatARunLogs) {
  TestConsole console;
  console.run(
      "cluster 3 --snapshot-count 5 --snapshot-catchup-entries 2\nsettle\ncrash n1\n"
      "repeat 12 put k% v --via=n3\ncompact 5 --via=n3\nrestart n1\nrun 1s\ndisk n3 slow 1500ms\n"
      "put a 1 --via=n3 &\nrun 5s\ncrash n2\ntruncate n2 db by 5000");
  (void)console.error("restart n2");
  const auto lines = ServerLog().lines(console.interpreter.timeline(), 0);
  ASSERT_GT(std::ranges::count(lines, ServerLogLine::Level::Panic, &ServerLogLine::level), 0);
  for (const ServerLogLine& line : lines) {
    if (line.level != ServerLogLine::Level::Panic) {
      EXPECT_NE(message_within(MessageKind::Log, line.text), "") << line.text;
    }
    EXPECT_TRUE(can_print(MessageKind::Log, line.text)) << line.text;
  }
}

TEST(FailsVerify, AKillAfterTheBackendsCommitLeavesTheWalsCommitIndexBehind) {
  TestConsole console;
  console.run("cluster 1\nsettle\nput a 1\nrun 300ms\nexpect not fails_verify\ncrash n1");
  console.run("expect n1.consistent_on_disk == 3 and n1.commit_on_disk == 2 and violations == 0");
  EXPECT_EQ(console.run("print n1.verify_error"),
            "\"backend.ConsistentIndex (3) must be <= WAL.HardState.commit (2)\"\n");
  console.run(R"(expect not fails_verify("must be >= last snapshot index"))");
  console.run("restart n1\nsettle\nexpect n1.fails_verify(\"must be <= WAL.HardState.commit\")");
}

TEST(FailsVerify, ACleanShutdownPasses) {
  TestConsole console;
  console.run("cluster 1\nsettle\nput a 1\nrun 300ms\nstop n1");
  console.run("expect not fails_verify and n1.consistent_on_disk == n1.commit_on_disk");
}

// etcd #20426
TEST(FailsVerify, ALeaderSendsASnapshotBeforeItHasCaughtUpWithItsBackend) {
  TestConsole console;
  console.run(
      "cluster 3 --as v3.6 --snapshot-count 20\nsettle\ncrash n1\n"
      "repeat 22 put k% v --endpoints=n3\nrun 500ms\ncrash n2\ncrash n3\nrestart n3\nrestart n1");
  console.run(R"(expect not fails_verify("isn't equal to snapshot index"))");
  console.run("run 6s\nexpect n3.fails_verify(\"isn't equal to snapshot index\")");
}

// etcd #20434
TEST(FailsVerify, AFollowerInstallsASnapshotThatIsOlderThanItsBackend) {
  TestConsole console;
  console.run(
      "cluster 3 --as v3.6 --snapshot-count 20\nsettle\nstop n2\n"
      "restart n2 --backend-batch-interval 1h\nsettle\npartition n1\n"
      "repeat 22 put k% v --endpoints=n3\nrun 500ms\nfailpoint n1 walBeforeSync sleep(60s)\nheal\n"
      "run 3s\ncrash n1\ncrash n2\ncrash n3\nrestart n2\nrestart n1\nrun 6s");
  console.run(R"(expect n1.fails_verify("consistent index not advancing"))");
}

}  // namespace
}  // namespace orrery::script
