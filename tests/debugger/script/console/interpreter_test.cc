#include "script/console/interpreter.h"

#include <gtest/gtest.h>

#include "base/text.h"
#include "script/console/show/world_terms.h"
#include "script/console/syntax/parser.h"
#include "script/language/expression/expression_terms.h"
#include "tests/debugger/script/console/console_fixture.h"
#include "tests/sim/invariants/inside.h"

namespace orrery::script {
namespace {

TEST(Interpreter, EnablingABugSelectsAReleaseThatHasItOrIsRejected) {
  TestConsole console;
  console.run("cluster 2 --bug auth_ops_skip_ci_save");
  EXPECT_EQ(console.interpreter.world().config().version, server::Version::V3_4);
  EXPECT_EQ(console.run("print n1.bugs"), "[\"auth_ops_skip_ci_save\"]\n");
  console.run("crash n2\nrestart n2 --bug none");
  EXPECT_EQ(console.run("print n2.bugs"), "[]\n");
  console.run("crash n2\nrestart n2 --preset v3.5.16");
  EXPECT_EQ(console.interpreter.world().member(2).plan().version, server::Version::V3_5);
  EXPECT_EQ(console.run("print \"mvcc_restore_ignores_lone_tombstone\" in n2.bugs"), "true\n");

  EXPECT_EQ(console.error("cluster 3 --as v3.6.0 --bug auth_ops_skip_ci_save"),
            "t.crank:1:1: the bug auth_ops_skip_ci_save exists only in etcd v3.4, so it cannot be "
            "enabled in v3.6");
  EXPECT_EQ(console.error("cluster 3 --as v3.6.0 --preset v3.4.23"),
            "t.crank:1:1: --preset v3.4.23 selects etcd v3.4, but --as selects v3.6.0; use only "
            "one of the two options");
  EXPECT_NE(console.error("cluster 3 --bug auth_ops_skip_ci").find("did you mean auth_ops_skip_ci"),
            std::string::npos);
  EXPECT_NE(console.error("cluster 3 --preset v2.3").find("there is no preset named \"v2.3\""),
            std::string::npos);
  console.run("crash n2");
  EXPECT_EQ(console.error("restart n2 --bug auth_ops_skip_ci_save"),
            "t.crank:1:1: the bug auth_ops_skip_ci_save exists only in etcd v3.4, so it cannot be "
            "enabled in v3.5");
}

TEST(Interpreter, ClientCommandsRunUntilAnsweredAndPrintWhatEtcdctlPrints) {
  TestConsole console = elected();

  EXPECT_EQ(console.run("put hello world1"), "OK\n");
  EXPECT_EQ(console.run("get hello"), "hello\nworld1\n");
  EXPECT_EQ(console.run("del hello"), "1\n");
  EXPECT_EQ(console.run("txn if ver(\"hello\") = \"0\" then put hello again; get hello"),
            "SUCCESS\n\nOK\n\nhello\nagain\n");
  EXPECT_EQ(console.run("compact 3"), "compacted revision 3\n");
  EXPECT_EQ(console.run("get hello --rev=1"),
            "Error: etcdserver: mvcc: required revision has been compacted\n");
  EXPECT_EQ(console.run("as c2: put a b -w json --endpoints n2").substr(0, 11), "{\"header\":{");
}

TEST(Interpreter, ABackgroundRequestIsSubmittedWithoutRunningTheCluster) {
  TestConsole console = elected();
  const auto steps = console.interpreter.world().steps();

  EXPECT_EQ(console.run("put hello world1 &"), "");
  EXPECT_EQ(console.interpreter.world().steps(), steps + 1);
  EXPECT_EQ(console.run("print c1.calls"), "1\n");
  EXPECT_EQ(console.run("settle"), "OK\n");
  EXPECT_EQ(console.run("print c1.calls"), "0\n");
}

TEST(Interpreter, AWatchFromAPastRevisionPrintsPastEventsAndThenNewOnes) {
  TestConsole console = elected();
  console.run("put hello world1\nput hello world2");

  EXPECT_EQ(console.run("watch hello --rev=1 --name w1\nsettle"),
            "PUT\nhello\nworld1\nPUT\nhello\nworld2\n");
  EXPECT_EQ(console.run("put hello world3\nsettle"), "OK\nPUT\nhello\nworld3\n");
  EXPECT_EQ(console.error("expect output w1\nPUT\nhello\nworld1\nPUT\nhello\nworld2\nPUT\nhello\n"
                          "world3"),
            "");
  EXPECT_EQ(console.run("print w1.revisions"), "[2, 3, 4]\n");
  console.run("expect w1.pool == synced\ncancel w1\nexpect w1.canceled");
}

TEST(Interpreter, AnUnnamedWatchGetsTheNextFreeName) {
  TestConsole console = elected();
  console.run("watch a\nwatch b\nwatch c --name mine\nwatch d");

  EXPECT_EQ(console.run("print watches"), "[\"w1\", \"w2\", \"mine\", \"w3\"]\n");
  EXPECT_EQ(console.error("watch e --name w1"), "t.crank:1:1: a watch named w1 already exists");
}

TEST(Interpreter, TheProgressCommandMakesAWatchPrintTheCurrentRevision) {
  TestConsole console = elected();
  console.run("put a 1\nwatch a -w json --name w1\nprogress w1");

  EXPECT_NE(console.run("settle").find("\"revision\":2"), std::string::npos);
}

TEST(Interpreter, MovingThroughHistoryChangesNothingAndActingInThePastStartsABranch) {
  TestConsole console = elected();
  console.run("mark before\nput hello world1\nsettle\nexpect rev(n1) == 2");
  const Digest after = console.interpreter.world().digest();
  const std::size_t position = console.interpreter.timeline().position();

  console.run("jump before\nexpect rev(n1) == 1\nback 3\nforward 3");
  EXPECT_EQ(console.interpreter.timeline().branches().size(), 1U);

  EXPECT_EQ(console.run("put hello other"), "OK\n");
  EXPECT_EQ(console.interpreter.timeline().branches().size(), 2U);
  EXPECT_EQ(console.run("get hello"), "hello\nother\n");

  console.run("switch main");
  EXPECT_EQ(console.interpreter.timeline().position(), position);
  EXPECT_EQ(console.interpreter.world().digest(), after);
  EXPECT_EQ(console.run("branches").substr(0, 6), "* main");
}

TEST(Interpreter, InspectionCommandsAreNotRecordedInTheTimeline) {
  TestConsole console = elected();
  const auto marks = console.interpreter.timeline().branches()[0].commands.size();

  console.run(
      "show\nshow n1 raft\nshow n2 log\nshow n1 lanes\nshow network\nnext\nenabled --why-not\n"
      "why\nhistory 3\ndiff 2\nprint leader\nexpect leader != none\ninvariants\nhelp put");

  EXPECT_EQ(console.interpreter.timeline().branches()[0].commands.size(), marks);
}

TEST(Interpreter, AnAlwaysInvariantStopsTheRunAtTheStepThatViolatesIt) {
  TestConsole console = elected();
  console.run("always young: all m: rev(m) < 2");

  const Outcome outcome = console.execute("put hello world1");

  ASSERT_TRUE(outcome.error);
  EXPECT_EQ(outcome.error->code, Errc::Expectation);
  EXPECT_EQ(console.interpreter.monitor().user_violations(), 1U);
  const auto step = console.interpreter.timeline().position();
  EXPECT_NE(outcome.error->detail.find(text("does not hold after step {} (run n", step)),
            std::string::npos)
      << outcome.error->detail;
  // Broken once, it is not reported again until it has held.
  EXPECT_EQ(console.run("settle"), "OK\n");
  EXPECT_NE(console.run("invariants").find("does not hold, broken at step"), std::string::npos);
  console.run("expect violations == 1\nforget young");
  EXPECT_EQ(console.run("invariants"), "");
}

TEST(Interpreter, ABreakpointStopsWhenItsConditionBecomesTrue) {
  TestConsole console = elected();
  console.run("break rev(n2) == 2\nput hello world1 &\nsettle\nexpect rev(n2) == 2");

  EXPECT_EQ(console.run("print settled"), "false\n");
  console.run("settle\nexpect settled");
}

TEST(Interpreter, TheExpectAndUntilCommandsExplainWhyTheyFailed) {
  TestConsole console = elected();

  EXPECT_EQ(console.error("expect rev(n1) == 7"),
            "t.crank:1:1: expectation failed: n1.rev == 7: 1 against 7");
  EXPECT_EQ(console.error("expect events(w9) == 1"),
            "t.crank:1:1: cannot evaluate w9.events == 1: there is no watch w9");
  EXPECT_EQ(console.error("until rev(n1) == 7 within 200ms"),
            "t.crank:1:1: n1.rev == 7 did not become true within 200ms");
  EXPECT_EQ(console.error("expect eventually within 1s: now > 9s").empty(), false);
  console.run("expect eventually within 2s: now > 2s");
}

TEST(Interpreter, ACrashedMemberCannotBeInspectedAndRecoversItsDataOnRestart) {
  TestConsole console = elected();
  console.run("put hello world1\nsettle\ncrash n1\nexpect n1.status == down");
  EXPECT_EQ(console.error("expect rev(n1) == 2"),
            "t.crank:1:1: cannot evaluate n1.rev == 2: n1 is not up");
  console.run("restart n1\nsettle\nexpect rev(n1) == 2 and n1.value(\"hello\") == \"world1\"");
}

TEST(Interpreter, AMemberCrashesAtFailpointsOfAPutAndRecoversTheLeadersHash) {
  for (const std::string_view point :
       {"raftBeforeSave", "walBeforeSync", "walAfterSync", "raftAfterSave", "raftBeforeAdvance",
        "beforeApplyOneEntryNormal", "beforeWritebackBuf", "afterWritebackBuf",
        "commitBeforePreCommitHook", "commitAfterPreCommitHook", "beforeCommit",
        "raftBeforeFollowerSend", "apply.take-tx", "apply.change", "commit.write-meta"}) {
    SCOPED_TRACE(point);
    TestConsole console = elected();
    console.run("put hello world1 &");

    console.run(text("crash n1 at {}\nexpect n1.status == down\nrestart n1\nsettle", point));

    console.run("expect all m: hashkv(m) == hashkv(leader)");
  }
}

TEST(Interpreter, AMemberThatCrashesAtFailpointsOfACompactionFinishesItAfterARestart) {
  for (const std::string_view point :
       {"compactBeforeCommitScheduledCompact", "compactAfterCommitScheduledCompact",
        "compactAfterAcquiredBatchTxLock", "compactBeforeSetFinishedCompact",
        "compactAfterSetFinishedCompact"}) {
    SCOPED_TRACE(point);
    TestConsole console = elected();
    console.run("put a 1\nput a 2\nput a 3\ncompact 3 &");

    console.run(text("crash n2 at {}\nrestart n2\nsettle", point));

    console.run("expect all m: m.compacted == 3 and hashkv(m) == hashkv(leader)");
  }
}

TEST(Interpreter, TheErrorForAnUnknownCrashPointListsTheKnownOnes) {
  TestConsole console = elected();

  const std::string error = console.error("crash n1 at raftBeforSave");

  EXPECT_EQ(error.find("t.crank:1:1: there is no crash point raftBeforSave; expected one of raft"),
            0U);
  EXPECT_NE(error.find("compactBeforeSetFinishedCompact"), std::string::npos);
}

TEST(Interpreter, PartitionCutsLinksAndHealRestoresThem) {
  TestConsole console = elected();
  console.run("partition n1 n3 | n2");
  EXPECT_NE(console.run("show network").find("cut n1->n2: yes"), std::string::npos);
  console.run("put hello world1\nsettle\nexpect rev(n1) == 2 and rev(n2) == 1");
  EXPECT_EQ(console.notes("cut n1->n2"), "n1->n2 is already cut\n");

  console.run("heal\nsettle\nexpect rev(n2) == 2");

  EXPECT_EQ(console.notes("heal"), "none of these links is cut\n");
}

TEST(Interpreter, TheHoldCommandStallsMessagesOrApplyUntilTheReleaseCommand) {
  TestConsole console = elected();
  console.run("hold n3->n1 MsgApp\nput hello world1\nsettle\nexpect rev(n2) == 2 and rev(n1) == 1");
  console.run("release\nsettle\nexpect rev(n1) == 2");
  console.run("hold n2 apply\nput hello world2\nsettle\nexpect rev(n2) == 2");
  console.run("release n2 apply\nsettle\nexpect rev(n2) == 3");
}

TEST(Interpreter, ManyShortRunsAdvanceTheClock) {
  TestConsole console = elected();
  console.run("settle");
  const Nanos before = console.interpreter.world().now();
  for (int i = 0; i < 100; ++i) console.run("run 1ms");
  const Nanos passed = console.interpreter.world().now() - before.value();
  EXPECT_GT(passed, Nanos(50'000'000));
  EXPECT_LE(passed, Nanos(100'000'000));
}

// A partitioned member lags and catches up later, which is not data loss.
TEST(Interpreter, ALaggingMemberIsNotReportedAsDataLoss) {
  for (const std::string_view apart :
       {"partition n1", "cut n3->n1", "hold n3->n1 MsgApp", "hold n3->n1", "hold n1 apply"}) {
    SCOPED_TRACE(apart);
    TestConsole console = elected();
    console.run(text("{}\nput a 1 --via=n3\nsettle\nexpect rev(n1) == 1 and rev(n3) == 2", apart));
    EXPECT_EQ(console.run("print violations"), "0\n") << console.run("show violations");
    console.run("heal\nrelease\nsettle\nexpect rev(n1) == 2");
    EXPECT_EQ(console.run("print violations"), "0\n") << console.run("show violations");
  }
}

// What a former leader sends is held; the new one's entries go their way.
TEST(Interpreter, SettleIgnoresHeldMessagesThatTheLeaderDoesNotNeed) {
  for (const std::string_view held : {"n1->n3 MsgApp", "n1->n2", "n3->n1 MsgSnap"}) {
    SCOPED_TRACE(held);
    TestConsole console = elected();
    console.run(text("hold {}\ncrash n1\nput a 1 --via=n3\nsettle\nrestart n1\nsettle", held));
    console.run("expect leader == n3 and rev(n1) == 2");
  }
}

TEST(Interpreter, TheDeliverAndDropCommandsSelectAMessageByLinkTypeAndOrdinal) {
  TestConsole console = elected();
  console.run("put hello world1 &\nuntil messages(n3->n1, MsgApp) == 1 within 1s");

  EXPECT_NE(console.run("deliver n3->n1 MsgApp").find("deliver n3->n1 append#"), std::string::npos);
  EXPECT_EQ(console.error("deliver n3->n1 MsgApp"),
            "t.crank:1:1: cannot find message #1: the number of MsgApp messages in flight from "
            "n3 to n1 is 0");
  console.run("drop n3->n2 MsgApp\nsettle\nexpect all m: rev(m) == 2");
}

TEST(Interpreter, TheStepCommandPrintsItsActionAndThePerformCommandAcceptsAnEnabledOne) {
  TestConsole console = elected();
  console.run("put hello world1 &");

  EXPECT_NE(console.run("step event").find("deliver c1->n1 calls#1 (put request, call 1)"),
            std::string::npos);
  const auto enabled = console.interpreter.world().enabled();
  const std::string action = sim::to_text(enabled.front().action);
  EXPECT_NE(console.run("perform " + action + " (what it is about)").find(action),
            std::string::npos);
  EXPECT_NE(console.error("perform 999").find("possible next actions"), std::string::npos);
  console.run("step round\nstep phase 3\nperform 1\nrun 50ms\nsettle");
}

TEST(Interpreter, TheWhyCommandPrintsTheDecidingConditionWithItsValuesAndSourceLocation) {
  TestConsole console = elected();
  console.run(
      "put hello world1\nwatch hello --rev=1 --name w1 &\n"
      "until n1.watchers(unsynced) == 1 within 1s");

  const std::string watch = console.run("why");
  EXPECT_NE(
      watch.find("no: the watch has no start revision, or one in the future (start_revision 1, "
                 "current_revision 2)  [core/cluster/watch/store.cc:"),
      std::string::npos)
      << watch;

  const std::string blocked = console.run("why n1 compact");
  EXPECT_NE(blocked.find("n1 compact is blocked"), std::string::npos);
  EXPECT_NE(blocked.find("no: a compaction is scheduled"), std::string::npos);
  EXPECT_NE(console.error("why whatever").find("nothing in this run fits"), std::string::npos);
}

TEST(Interpreter, TheFireCommandAdvancesTimeUntilTheNamedTimerExpires) {
  TestConsole console = elected();
  const Nanos before = console.interpreter.world().now();

  EXPECT_NE(console.run("fire n1 tick").find("run n1 node"), std::string::npos);
  EXPECT_GT(console.interpreter.world().now(), before);
  EXPECT_EQ(console.error("fire n1 tock"),
            "t.crank:1:1: there is no timer tock; expected one of tick, commit, sync-watchers, "
            "sync-victims, compact");
}

TEST(Interpreter, TheSettleCommandGivesUpWithoutAQuorumAndReportsThatThereIsNoLeader) {
  TestConsole console = elected();
  console.run("crash n1\ncrash n2\nrun 3s");

  const Outcome outcome = console.execute("settle");

  ASSERT_TRUE(outcome.error);
  EXPECT_EQ(outcome.error->code, Errc::Budget);
  EXPECT_EQ(exit_status(*outcome.error), 3);
  EXPECT_NE(outcome.error->detail.find("there is no leader"), std::string::npos);
}

TEST(Interpreter, EachTermsExampleEvaluatesOrFailsOnlyBecauseOfTheClustersState) {
  TestConsole console = elected();
  console.run("put hello world1\nput hello world2\nwatch hello --rev=1 --name w1\nsettle");
  for (const TermRow& row : term_table()) {
    SCOPED_TRACE(row.name);
    const auto expression = parse_invariant(row.example);
    ASSERT_TRUE(expression) << expression.error().detail;
    const std::string error = console.error("print " + std::string(row.example));
    // Some examples speak of another moment; none may be unknown.
    const bool of_another_moment =
        error.find("is not the leader") != std::string::npos ||
        error.find("future revision") != std::string::npos ||
        error.find("does not exist yet") != std::string::npos ||
        error.find("your own program") != std::string::npos ||
        error.find("not running a `lock` or `elect` command") != std::string::npos;
    EXPECT_TRUE(error.empty() || of_another_moment) << error;
  }
}

TEST(Interpreter, AnAnswerIsReportedAsCorrectOrIncorrect) {
  TestConsole console;
  EXPECT_EQ(console.error("answer 1"),
            "t.crank:1:1: there is no lab question to answer at this point");
  const Outcome outcome = console.execute("ask What?\n- this\n+ that\n= Because.");
  EXPECT_TRUE(holds_alternative<Ask>(outcome.demand));

  EXPECT_EQ(console.execute("answer 2").pieces.front().text, "Correct: 2) that\n");
  EXPECT_EQ(console.execute("answer 1").pieces.front().text, "Incorrect. The answer is 2) that\n");
  EXPECT_EQ(console.error("answer 3"),
            "t.crank:1:1: expected the number of one of the question's choices, from 1 to 2");
}

TEST(Interpreter, TheSameCommandsProduceTheSameSimulationState) {
  const auto digest = [] {
    TestConsole console = elected();
    console.run(
        "put a 1\ncrash n2 keep torn 1\nput b 2\nrestart n2\npartition n1\nrun 2s\nheal\nsettle");
    return console.interpreter.world().digest();
  };
  EXPECT_EQ(digest(), digest());
}

TEST(Interpreter, CommandsPrintSimulatedTimeInDecimalSeconds) {
  TestConsole console;
  console.run("run 50ms");

  for (const char* line : {"back", "show", "history 2", "next", "enabled"}) {
    std::string printed;
    for (const Piece& piece : console.execute(line).pieces) printed += piece.text;
    EXPECT_NE(printed.find("0."), std::string::npos) << line << ": " << printed;
    EXPECT_EQ(printed.find("0us"), std::string::npos) << line << ": " << printed;
  }
}

TEST(Violations, CountBuiltInViolationsUpToTheCursor) {
  TestConsole console = elected();
  console.run("watch k --name w1\nsettle");
  EXPECT_EQ(console.run("print violations"), "0\n");
  console.run("hold n1->c1\nput k 1 &\nput k 2 &\nrun 1s");
  // In the middle of a connection: no network of etcd's loses just that.
  console.run("drop n1->c1 #2\nrelease\nsettle");

  EXPECT_NE(console.run("print violations"), "0\n");
  const std::string now = console.run("print steps");
  console.run("jump 10");
  EXPECT_EQ(console.run("print violations"), "0\n");
  console.run("jump " + now);
  EXPECT_NE(console.run("print violations"), "0\n");
  console.run("back 2\nbranch other\nsettle");
  EXPECT_EQ(console.run("print violations > 0"), "true\n");
}

TEST(Violations, TheCountIncludesViolatedUserDefinedAlwaysInvariants) {
  TestConsole console = elected();
  console.run("always few: steps < 1000000");
  EXPECT_EQ(console.run("print violations"), "0\n");
  const std::string steps = console.run("print steps");
  EXPECT_NE(console.error("always fewer: steps < " + steps.substr(0, steps.size() - 1)), "");

  EXPECT_EQ(console.run("print violations"), "1\n");
}

TEST(Violations, AnUnknownInvariantIsAnError) {
  TestConsole console = elected();
  EXPECT_EQ(console.run("print violations(\"CiCoupled\")"), "0\n");
  EXPECT_NE(
      console.error("print violations(\"CiCopled\")").find("no invariant is named \"CiCopled\""),
      std::string::npos);
}

// The members still know what the role allowed; the role itself is gone.
TEST(Violations, ARequestAllowedByADeletedRoleIsAViolation) {
  TestConsole console = elected();
  console.run(
      "role add root\nuser add root:pw\nuser grant-role root root\nuser add u:pw\nrole add r\n"
      "role grant-permission r readwrite k\nuser grant-role u r\nauth enable\nsettle\n"
      "put k v --user u:pw &");
  sim::World world = console.interpreter.world();
  auto& members = inside<std::vector<CopyOnWrite<server::Member>>>(world, "members");
  for (CopyOnWrite<server::Member>& member : members) {
    auth::AuthStore& users = member.edit().edit_running().auth;
    inside<OrderedMap<std::string, rpc::RoleRow>>(users, "roles").clear();
  }

  invariants::WorldChecks checks;
  Violations found;
  for (int i = 0; i < 20'000 && found.empty(); ++i) {
    const sim::World before = world;
    ASSERT_TRUE(world.perform(*world.next()));
    found = checks.observe(before, world);
  }

  ASSERT_FALSE(found.empty());
  EXPECT_EQ(found.front().invariant, "NothingWithoutPermission") << found.front().sentence;
}

}  // namespace
}  // namespace orrery::script
