// Tests how `orrery confirm` maps a script to steps on real processes, which lines it refuses, and what it takes as
// evidence.
#include "real_etcd/confirm/plan.h"

#include <gmock/gmock.h>

#include "base/strings/split.h"
#include "base/text.h"
#include "real_etcd/confirm/go_test.h"
#include "script/console/syntax/command_table.h"

namespace orrery::real_etcd {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

Result<ConfirmPlan> planned(const std::string& lines) {
  const auto script = script::read_script("s.crank", lines);
  return script ? plan_of(*script) : fail(script.error());
}

// The steps that inject faults or send requests.
std::vector<std::string> outline(const ConfirmPlan& plan) {
  std::vector<std::string> out;
  for (const real::Step& step : plan.steps) {
    if (const auto* call = get_if<real::SendRequest>(&step.what)) out.push_back(call->command.line);
    if (const auto* arm = get_if<real::ArmCrash>(&step.what))
      out.push_back("arm " + arm->failpoint);
    if (holds_alternative<real::CrashMember>(step.what)) out.emplace_back("crash");
    if (holds_alternative<real::StartMember>(step.what)) out.emplace_back("start");
    if (const auto* gate = get_if<real::UseGate>(&step.what)) {
      constexpr std::array kActions{"close ", "open ", "pass "};
      out.push_back(kActions.at(static_cast<std::size_t>(gate->action)) + gate->failpoint);
    }
  }
  return out;
}

TEST(Plan, ACrashPointIsArmedBeforeTheRequestThatLeadsToIt) {
  const auto plan = planned(
      "cluster 1\nput a 1\nrun 1s\ndefrag &\ncrash n1 at defragBeforeCopy\nexpect n1.status == "
      "down\n");

  ASSERT_TRUE(plan) << plan.error().detail;
  EXPECT_THAT(outline(*plan), ElementsAre("put a 1", "arm defragBeforeCopy", "defrag", "crash"));
  EXPECT_EQ(plan->failpoints.at("defragBeforeCopy"), 5U);
}

TEST(Plan, EtcdctlsSingleRenewalIsAStreamWhoseErrorIsFinal) {
  const auto plan = planned(
      "cluster 1\nlease grant 60\netcdctl lease keep-alive --once L1\nexpect n1.status == up\n");

  ASSERT_TRUE(plan) << plan.error().detail;
  std::vector<bool> are_streams;
  for (const real::Step& step : plan->steps) {
    if (const auto* call = get_if<real::SendRequest>(&step.what))
      are_streams.push_back(call->is_stream);
  }
  EXPECT_THAT(are_streams, ElementsAre(false, true));
}

TEST(Plan, AFailedLoginIsTheResponseOfACallToEachEndpoint) {
  const auto plan = planned(
      "cluster 1\nuser add root:pw\nauth enable\ndefrag --user=root:wrong\nexpect n1.status == "
      "up\n");

  ASSERT_TRUE(plan) << plan.error().detail;
  EXPECT_THAT(plan->model.at("line 4, `defrag --user=root:wrong`"),
              ElementsAre(HasSubstr("authentication failed")));
}

TEST(Plan, ALearnerRefusesWithTheGrpcCodeOfItsRelease) {
  for (const auto& [release, code] : {std::pair("v3.5", 14), {"v3.6", 9}}) {
    const auto plan = planned(
        text("cluster 1 --as v3.5\nsettle election\n"
             "member add n2 --learner --peer-urls=http://127.0.0.1:22380\njoin n2 --as {}\nrun 1s\n"
             "put a 1 --endpoints=n2\nexpect n1.status == up\n",
             release));

    ASSERT_TRUE(plan) << plan.error().detail;
    EXPECT_THAT(plan->model.at("line 6, `put a 1 --endpoints=n2`"),
                ElementsAre(text("error {}: etcdserver: rpc not supported for learner", code)));
  }
}

TEST(Plan, AMemberThatTheLeaderDoesNotKnowIsNotExpectedToCatchUp) {
  const auto plan = planned(
      "cluster 1\nsettle election\nmember add n2 --learner --peer-urls=http://127.0.0.1:22380\n"
      "join n2\nrun 1s\nstop n1\nwipe n1\nrestart n1\nrun 4s\nexpect n1.status == up\n");

  ASSERT_TRUE(plan) << plan.error().detail;
  EXPECT_THAT(get<real::WaitUntil>(plan->steps.back().what).caught_up, ElementsAre(1U));
}

TEST(Plan, BackendCommitsAreHeldForWritesThatTheSimulatedCrashLoses) {
  const auto plan =
      planned("cluster 1\nput a 1\nrun 1s\nput b 1\ncrash n1\nexpect n1.status == down\n");

  ASSERT_TRUE(plan) << plan.error().detail;
  EXPECT_THAT(outline(*plan), ElementsAre("put a 1", "close holdPeriodicCommit", "put b 1", "crash",
                                          "open holdPeriodicCommit"));
  EXPECT_TRUE(plan->failpoints.empty());
}

TEST(Plan, AHoldCommandAfterARestartTakesEffectBeforeTheMemberStarts) {
  const auto plan =
      planned("cluster 1\nrun 3s\ncrash n1\nrestart n1\nhold n1 compact\nexpect n1.status == up\n");

  ASSERT_TRUE(plan) << plan.error().detail;
  EXPECT_THAT(outline(*plan), ElementsAre("crash", "close holdCompactionBatch", "start"));
}

TEST(Plan, FiringAHeldCompactionPassesItsFailpointOncePerBatch) {
  const auto plan = planned(
      "cluster 1\nrepeat 2 quietly put a %\nhold n1 compact\ncompact 3\nrepeat 2 fire n1 compact\n"
      "release\nexpect n1.rev == 3\n");

  ASSERT_TRUE(plan) << plan.error().detail;
  EXPECT_THAT(outline(*plan),
              ElementsAre("put a 1", "put a 2", "close holdCompactionBatch", "compaction 3",
                          "pass holdCompactionBatch", "open holdCompactionBatch"));
}

TEST(Plan, APartitionCutsBothDirectionsAndClusterOptionsBecomeEtcdFlags) {
  const auto plan = planned("cluster 3 --snapshot-count 4\npartition n3\nexpect n1.rev == 1\n");

  ASSERT_TRUE(plan) << plan.error().detail;
  // The `expect` and a final wait follow.
  const auto& last = get<real::SetLinks>(plan->steps[plan->steps.size() - 3].what);
  EXPECT_EQ(last.faults.cut, (decltype(last.faults.cut){{1, 3}, {2, 3}, {3, 1}, {3, 2}}));
  EXPECT_THAT(plan->starts.front().flags, ElementsAre("--snapshot-count=4"));
}

TEST(Plan, ASilentPartitionIsASilentCutUntilTheHeal) {
  const auto last_links = [](const std::string& lines) {
    LinkFaults faults;
    const auto plan = planned("cluster 3\nput a 1\n" + lines + "\nexpect n1.rev == 2\n");
    for (const real::Step& step : plan.value().steps) {
      if (const auto* links = get_if<real::SetLinks>(&step.what)) faults = links->faults;
    }
    return faults;
  };

  EXPECT_EQ(last_links("partition n1 --silent").silent.size(), 4U);
  EXPECT_EQ(last_links("partition n1").silent.size(), 0U);
  EXPECT_EQ(last_links("partition n1 --silent\nheal").silent.size(), 0U);
  EXPECT_EQ(last_links("cut c1<->n2 --silent").from_clients.at({1, 2}), ProxyCut::Silent);
}

TEST(Plan, ARestartKeepsItsReleaseAndFlagsButForcesANewClusterOnlyOnce) {
  const auto plan = planned(
      "cluster 1 --as v3.5.16 --election-timeout 2s\nrun 5s\ncrash n1\n"
      "restart n1 --as v3.6.4 --exact=false --pre-vote=false --force-new-cluster\ncrash "
      "n1\nrestart n1\n"
      "expect n1.status == up\n");

  ASSERT_TRUE(plan) << plan.error().detail;
  ASSERT_EQ(plan->starts.size(), 3U);
  EXPECT_THAT(plan->starts[1].flags,
              ElementsAre("--election-timeout=2000", "--pre-vote=false", "--force-new-cluster"));
  EXPECT_THAT(plan->starts[2].flags, ElementsAre("--election-timeout=2000", "--pre-vote=false"));
  EXPECT_EQ(plan->starts[2].release.line, server::Version::V3_6);
  EXPECT_EQ(plan->starts[2].release.patch, 4);
}

TEST(Plan, ASavedSnapshotIsRestoredOnEachNamedMember) {
  const auto plan = planned(
      "cluster 3\nput a 1\nsnapshot save s.db\nsnapshot restore s.db n1 n3\n"
      "snapshot restore s.db n3 --initial-cluster n1,n3\nrestart n1\n"
      "expect n1.rev == 2\n");

  ASSERT_TRUE(plan) << plan.error().detail;
  std::vector<std::uint32_t> restored;
  for (const real::Step& step : plan->steps) {
    const auto* restore = get_if<real::RestoreMember>(&step.what);
    if (restore == nullptr) continue;
    restored.push_back(restore->member);
    EXPECT_THAT(restore->cluster, ElementsAre(1U, 3U));
    EXPECT_TRUE(plan->starts.at(restore->start).needs_etcdutl);
  }
  EXPECT_THAT(restored, ElementsAre(1U, 3U, 3U));
}

TEST(Plan, ALineThatRealEtcdCannotRunIsRefusedWithItsPosition) {
  for (const char* line :
       {"disk n1 full", "wallclock n1 ahead 1h", "flip n3 wal", "link c1 latency 1s", "cluster 1",
        "hold c1->n1", "informer /a", "snapshot restore file", "include other.crank",
        "member add n4 --peer-urls=http://example.invalid:42380"}) {
    const auto plan = planned(text("cluster 3\ncrash n3\n{}\nexpect n1.rev == 1\n", line));

    ASSERT_FALSE(plan) << line;
    EXPECT_EQ(plan.error().code, Errc::Unavailable) << plan.error().detail;
    EXPECT_THAT(plan.error().detail, ::testing::StartsWith("s.crank:3: "));
  }
}

TEST(Plan, ALineThatOnlyControlsTheScheduleIsApproximatedAndListed) {
  for (const char* line :
       {"clock n1 50", "campaign n2", "crash n1 keep torn 1", "hold n1 lease", "fire n1 tick",
        "until n1.durable > 4", "until n1.role == candidate or now > 2s", "step",
        "quietly clock n1 50", "drop n3->n1", "crash n1 at apply.begin",
        "hold n1 apply at raftBeforeSave"}) {
    const auto plan =
        planned(text("cluster 3\nsettle election\nput a 1 &\n"
                     "until messages(n3->n1, MsgApp) > 0\n{}\nexpect n2.rev > 0\n",
                     line));

    ASSERT_TRUE(plan) << line << ": " << plan.error().detail;
    EXPECT_THAT(plan->approximated.front(), ::testing::StartsWith("line 4, "));
    EXPECT_THAT(plan->approximated.back(), ::testing::StartsWith("line 5, ")) << line;
  }
}

TEST(Plan, AJoiningMemberGetsItsOwnReleaseAndFlags) {
  const auto plan = planned(
      "cluster 1 --as v3.5.21\nrun 6s\nmember add n2 --learner --peer-urls=http://127.0.0.1:22380\n"
      "join n2 --as v3.6.4 --snapshot-count=7\nexpect n2.status == up\n");

  ASSERT_TRUE(plan) << plan.error().detail;
  EXPECT_EQ(plan->starts.back(), (MemberStart{.release = {server::Version::V3_6, 4},
                                              .is_exact = true,
                                              .flags = {"--snapshot-count=7"}}));
}

TEST(Plan, AWaitForABugThatTheSimulatorLacksIsStillRunOnRealEtcd) {
  const auto plan = planned(
      "cluster 1\nuntil n1.status == panicked within 2s\n"
      "expect eventually within 3s: n1.status == panicked and n1.durable > 0\n");

  ASSERT_TRUE(plan) << plan.error().detail;
  EXPECT_EQ(plan->unmet.size(), 2U);
  EXPECT_THAT(plan->checked, ElementsAre("n1.status == panicked"));
}

TEST(Plan, FaultsOfAMemberBecomeSignalsAndGofailTerms) {
  const auto plan = planned(
      "cluster 3\ndisk n1 slow 20ms\nfailpoint n2 defragdbFail 2*return\nfreeze n2\nwipe n3\n"
      "expect n1.rev == 1\n");

  ASSERT_TRUE(plan) << plan.error().detail;
  std::vector<std::string> faults;
  for (const real::Step& step : plan->steps) {
    const auto* fault = get_if<real::InjectFault>(&step.what);
    if (fault == nullptr) continue;
    constexpr std::array kKinds{"pause", "resume", "wipe", "once", "lasting", "flip"};
    faults.push_back(text("n{} {} {}={}", fault->member,
                          kKinds.at(static_cast<std::size_t>(fault->kind)), fault->failpoint,
                          fault->term));
  }
  EXPECT_THAT(
      faults,
      ElementsAre("n1 lasting walBeforeSync=sleep(20)", "n1 lasting beforeCommit=sleep(40)",
                  "n2 once defragdbFail=2*return(\"defragdbFail\")", "n2 pause =", "n3 wipe ="));
  EXPECT_EQ(plan->failpoints.at("defragdbFail"), 3U);
}

TEST(Plan, ALockBecomesASessionWithTheSimulatedLeaseAndItsTermsAreEvidence) {
  const auto plan = planned(
      "cluster 1\nsettle election\nlock m --ttl 2 --name a\nelect m x --name b --client c2\n"
      "pause a\nrun 4s\nresume a\nsettle\nexpect holds(b) and token(b) > token(a)\n");

  ASSERT_TRUE(plan) << plan.error().detail;
  EXPECT_NE(get<real::StartSession>(plan->steps[2].what).lease.value(), 0);
  EXPECT_EQ(plan->checked.size(), 2U);
  EXPECT_THAT(plan->model.at(lock_label("a")), ElementsAre("false"));
  EXPECT_THAT(plan->model.at(lock_label("b")), ElementsAre("true"));
}

TEST(Plan, ErrorsOfOnlyAPartOfTheDiskAreApproximated) {
  const auto whole = planned("cluster 3\ndisk n1 errors\ndisk n1 ok\nexpect n2.rev == 1\n");
  const auto part = planned("cluster 3\ndisk n1 errors wal\nexpect n2.rev == 1\n");

  ASSERT_TRUE(whole && part);
  EXPECT_EQ(get<real::InjectFault>(whole->steps[1].what).kind, real::InjectFault::Kind::FailWrites);
  EXPECT_EQ(get<real::InjectFault>(whole->steps[2].what).kind,
            real::InjectFault::Kind::AllowWrites);
  EXPECT_TRUE(whole->approximated.empty());
  EXPECT_EQ(part->approximated.size(), 1U);
}

TEST(Plan, RemovedMembersDoNotCountAgainstTheQuorumOfAStartingMember) {
  const auto plan = planned(
      "cluster 3\nrun 3s\ncrash n1\ncrash n2\ncrash n3\nrestart n1 --force-new-cluster\nrun 3s\n"
      "member add n4 --peer-urls=http://127.0.0.1:42380\njoin n4\nrun 3s\n"
      "crash n1\ncrash n4\nrestart n4\nexpect n4.status == up\n");

  ASSERT_TRUE(plan) << plan.error().detail;
  std::vector<bool> can_serve;
  for (const real::Step& step : plan->steps) {
    if (const auto* start = get_if<real::StartMember>(&step.what))
      can_serve.push_back(start->can_serve);
  }
  EXPECT_THAT(can_serve, ElementsAre(true, true, false));
}

TEST(Plan, AScriptCannotNameAProgramToRun) {
  const auto plan = planned("cluster 1 --program true\nexpect n1.status == up\n");

  ASSERT_FALSE(plan);
  EXPECT_THAT(plan.error().detail, HasSubstr("only the binaries on the command line"));
}

TEST(Plan, AnExpectThatFailsInTheSimulatorIsStillCheckedOnRealEtcd) {
  for (const char* flags : {"", " --preset v3.5.0"}) {
    const auto plan = planned(text("cluster 1{}\nput a 1\nexpect n1.rev == 7\n", flags));

    ASSERT_TRUE(plan) << plan.error().detail;
    EXPECT_THAT(plan->checked, ElementsAre("n1.rev == 7"));
    EXPECT_FALSE(plan->model_reproduces);
    EXPECT_THAT(plan->unmet, ElementsAre(::testing::StartsWith("line 3: ")));
  }
}

TEST(Plan, AnotherCommandThatFailsInTheSimulatorIsRejected) {
  const auto plan = planned("cluster 1\ncrash n9\nexpect n1.rev == 1\n");

  ASSERT_FALSE(plan);
  EXPECT_EQ(plan.error().code, Errc::Expectation);
}

TEST(Plan, AnExpectThatNeedsNoBugOfThePresetIsEvidenceButNotForANamedBug) {
  const std::string lines = "\nput a 1\nexpect n1.rev == 2\n";
  const auto preset = planned("cluster 1 --preset v3.4.23" + lines);

  ASSERT_TRUE(preset) << preset.error().detail;
  EXPECT_THAT(preset->checked, ElementsAre("n1.rev == 2"));
  EXPECT_FALSE(planned("cluster 1 --bug compact_drops_tombstone_at_rev" + lines));
}

TEST(Plan, MembershipResponsesNameTheMembers) {
  const auto plan = planned(
      "cluster 1\nrun 6s\nmember add n2 --learner --peer-urls=http://127.0.0.1:22380\n"
      "member list\nexpect n1.rev == 1\n");

  ASSERT_TRUE(plan) << plan.error().detail;
  using ::testing::Contains;
  using ::testing::Pair;
  EXPECT_THAT(plan->model,
              Contains(Pair(HasSubstr("member add"), Contains("added: n2 (learner)"))));
  EXPECT_THAT(plan->model.at("line 4, `member list`"), Contains("members: n1, n2 (learner)"));
}

// etcdctl goes through the members in the order of their IDs, which differ on real etcd.
TEST(Plan, TheResponsesOfSeveralMembersAreKnownByTheirNames) {
  const auto plan = planned(
      "cluster 3\nsettle\npartition n1\nput a 1 --endpoints=n3\nrun 100ms\n"
      "endpoint status --cluster --endpoints=n3\nexpect n1.rev == 1\n");

  ASSERT_TRUE(plan) << plan.error().detail;
  const auto is_status = [](const real::Step& step) { return step.line == 6; };
  const auto& status = get<real::SendRequest>(std::ranges::find_if(plan->steps, is_status)->what);
  EXPECT_THAT(status.members, ::testing::UnorderedElementsAre(1U, 2U, 3U));
  EXPECT_THAT(plan->model.at(status.label),
              ::testing::IsSupersetOf({"header: revision: 1 (n1)", "header: revision: 2 (n2)",
                                       "header: revision: 2 (n3)"}));
  EXPECT_THAT(plan->model.at(status.label).front(), ::testing::EndsWith("(n1)"));
}

TEST(Plan, AConditionIsCheckedOnlyIfItsProbeReadsWhatItMeans) {
  const struct {
    int members;
    int minor;
    const char* condition;
    const char* reason;  // null = it is checked
  } rows[] = {
      {3, 4, "n1.term > n3.term + 1", nullptr},
      {3, 4, "n1.commit - n2.applied < 5", nullptr},
      {3, 4, "max([n1.term, n2.term]) == n3.term", nullptr},
      {1, 4, "n1.term == 2", nullptr},
      {3, 5, "n1.term == 2", "compare two members"},
      {3, 5, "n1.term in [2, 3]", "compare two members"},
      {3, 5, "n1.applied == n1.rev", "compare two members"},
      {3, 3, "n1.commit == n2.commit", "etcd 3.3 has no call"},
      {3, 5, "n1.role != leader", nullptr},
      {3, 5, "n1.role == n2.role", ""},
      {3, 5, "n1.role == candidate", ""},
      {3, 4, R"(logged("lost leader"))", nullptr},
      {3, 5, R"(logged("slow fdatasync"))", nullptr},
      {3, 4, R"(logged("slow fdatasync"))", "etcd 3.4 logs it in other words"},
      {3, 5, R"(logged("became leader at term 2"))", "other numbers"},
      {3, 5, R"(logged("slow watchers"))", "only a metric"},
  };
  for (const auto& row : rows) {
    const auto script = script::read_script(
        "s.crank", text("cluster {}\nexpect n1.rev == 1 and {}\n", row.members, row.condition));
    ASSERT_TRUE(script) << script.error().detail;
    const ConfirmPlan plan = plan_of(*script, row.minor).value();

    EXPECT_EQ(plan.checked.size(), row.reason == nullptr ? 2U : 1U) << row.condition;
    EXPECT_THAT(joined(plan.unchecked, ""), HasSubstr(row.reason == nullptr ? "" : row.reason));
  }
}

constexpr std::string_view kDroppedTombstone =
    "cluster 1 --bug compact_drops_tombstone_at_rev\nput k 1\ndel k\nput j 1\ncompact 3\nsettle\n";

TEST(Plan, OnlyTheClientVisiblePartOfTheLastExpectIsCheckedOnRealEtcd) {
  const auto plan =
      planned(text("{}watch k --rev=3 --name w\nrun 1s\nexpect events(w) == 0 and violations > 0\n",
                   kDroppedTombstone));

  ASSERT_TRUE(plan) << plan.error().detail;
  EXPECT_THAT(plan->checked, ElementsAre("w.events == 0"));
  EXPECT_THAT(plan->unchecked, ElementsAre("violations > 0"));
  EXPECT_TRUE(plan->symptoms.empty());
}

TEST(Plan, AnExpectThatAlsoHoldsWithoutTheBugNeedsAClientVisibleDifference) {
  const std::string expect = "run 1s\nexpect n1.rev == 4 and violations > 0\n";
  const auto watched = planned(text("{}watch k --rev=3 --name w\n{}", kDroppedTombstone, expect));
  const auto unwatched = planned(text("{}{}", kDroppedTombstone, expect));

  ASSERT_TRUE(watched) << watched.error().detail;
  EXPECT_EQ(watched->symptoms, (Observations{{"watch w", {"DELETE \"k\" at revision 3"}}}));
  ASSERT_FALSE(unwatched);
  EXPECT_THAT(unwatched.error().detail, HasSubstr("the same with and without the bug"));
}

TEST(Plan, AConditionWhoseCallAReleaseLacksGivesWayToWhatClientsSee) {
  const auto script = script::read_script("s.crank",
                                          "cluster 3 --bug auth_ops_skip_ci_save --seed 2\nsettle "
                                          "election\nuser add root:pw\nrole add r\nauth enable\n"
                                          "put a 1 --user root:pw\nrole grant-permission r read a "
                                          "--user root:pw\nrun 1s\nstop n3\nrestart n3\nrun 1s\n"
                                          "put b 1 --user root:pw --endpoints=n1\nsettle\nexpect "
                                          "n3.auth_revision > n1.auth_revision\n");
  ASSERT_TRUE(script);

  const auto with_call = plan_of(*script, 5);
  const auto without = plan_of(*script, 4);

  ASSERT_TRUE(with_call && without);
  EXPECT_EQ(with_call->checked.size(), 1U);
  EXPECT_THAT(without->unchecked, ElementsAre(HasSubstr("etcd 3.4 has no call for it")));
  EXPECT_TRUE(without->symptoms.contains(final_label(3, "rev")));
}

TEST(Plan, TheMixedPresetStartsTwoOldReleasesWhichARestartKeeps) {
  const auto plan = planned(
      "cluster 3 --preset mixed-3.2-3.3\nrun 3s\ncrash n3\nrestart n3\nexpect n1.rev == 1\n");

  ASSERT_TRUE(plan) << plan.error().detail;
  EXPECT_THAT(get<real::StartCluster>(plan->steps[0].what).starts, ElementsAre(0U, 0U, 1U));
  ASSERT_EQ(plan->starts.size(), 2U);
  EXPECT_EQ(version_of(plan->starts[0]), "3.2.21");
  EXPECT_EQ(version_of(plan->starts[1]), "3.3.15");
  EXPECT_FALSE(go_test_of(*plan, "s.crank", "a_test.go"));
}

Result<std::string> exported(const std::string& lines) {
  return planned(lines).and_then([](const ConfirmPlan& plan) {
    return go_test_of(plan, "s.crank", "out/lost_delete_test.go");
  });
}

// tests/stock/exported_go_tests.py compiles and runs such tests.
TEST(GoTest, FailsOnTheEvidenceAndHasOnlyTheHelpersAndImportsThatItUses) {
  const auto test = exported(
      text("{}put c.cutLinks( os.\nwatch k --rev=3 --name w\nrun 1s\nexpect w.revisions == []\n",
           kDroppedTombstone));

  ASSERT_TRUE(test) << test.error().detail;
  for (const char* part :
       {"func TestLostDelete(t *testing.T) {", R"(= c.client("n1").Delete(c.ctx(), "k"))",
        R"(hasBug := slices.Equal(c.received("w").revisions, []int64{}))",
        "require.Falsef(t, hasBug, ", "reproduces https://github.com/etcd-io/etcd/issues/18089.",
        "func (c *lostDeleteCluster) received("}) {
    EXPECT_THAT(*test, HasSubstr(part));
  }
  EXPECT_THAT(*test, ::testing::Not(HasSubstr(") cutLinks(")));
  EXPECT_THAT(*test, ::testing::Not(HasSubstr("\t\"os\"\n")));
  EXPECT_THAT(*test, ::testing::Not(HasSubstr("leases")));
  EXPECT_THAT(*test, ::testing::Not(HasSubstr("//if")));
}

// The framework's own proxy lets a partitioned member receive entries, so that it never needs a snapshot.
TEST(GoTest, CutPartitionAndHealBecomeCutLinksCallsThatListEachDirection) {
  const auto test = exported(
      "cluster 3\nsettle election\ncut n1->n2\nget a --consistency=s\npartition n3\nget a "
      "--consistency=s\nheal\nexpect n1.rev == 1\n");

  ASSERT_TRUE(test) << test.error().detail;
  EXPECT_THAT(*test, HasSubstr(R"(c.cutLinks("n1->n2"))"));
  EXPECT_THAT(*test, HasSubstr(R"("n1->n3", "n2->n3", "n3->n1", "n3->n2"))"));
  EXPECT_THAT(*test, HasSubstr("c.cutLinks()"));
}

TEST(GoTest, RequestsBeforeTheOneWhoseErrorIsCheckedMustSucceed) {
  const auto test = exported("cluster 1\nput a 1\nget a --rev=9\nexpect c1.error != \"\"\n");

  ASSERT_TRUE(test) << test.error().detail;
  EXPECT_THAT(*test, HasSubstr("\"a\", \"1\")\n\trequire.NoError(t, err)\n"));
  EXPECT_THAT(*test, HasSubstr("WithRev(9))\n\tc.record(\"c1\", err)\n"));
}

TEST(GoTest, ARepeatBecomesALoopIfItsTurnsDifferOnlyInStrings) {
  const auto test =
      exported("cluster 1\nrepeat 11 put k%-% %\nrepeat 3 compact %\nexpect n1.rev > 1\n");

  ASSERT_TRUE(test) << test.error().detail;
  EXPECT_THAT(*test, HasSubstr("\tfor i := 1; i <= 11; i++ {\n"));
  EXPECT_THAT(*test, HasSubstr(R"(Put(c.ctx(), fmt.Sprintf("k%[1]d-%[1]d", i), strconv.Itoa(i)))"));
  EXPECT_THAT(*test, HasSubstr("Compact(c.ctx(), 3)"));
}

TEST(GoTest, AChosenLeaseIdIsRefusedByName) {
  const auto test = exported("cluster 1\nlease grant 60 --id=1f\nexpect n1.rev == 1\n");

  ASSERT_FALSE(test);
  EXPECT_THAT(test.error().detail, HasSubstr("`lease grant --id` cannot be exported"));
}

TEST(GoTest, ALineThatEtcdsFrameworkCannotPerformIsRefusedWithItsPosition) {
  for (const char* line :
       {"hold n1 apply", "hold n1->n2", "freeze n2", "expect n1.term > n2.term"}) {
    const bool is_last = std::string_view(line).starts_with("expect");
    const auto test =
        exported(text("cluster 3\n{}\n{}", line, is_last ? "" : "expect n3.rev == 1\n"));

    ASSERT_FALSE(test) << line;
    EXPECT_THAT(test.error().detail, ::testing::StartsWith("s.crank:2: "));
  }
}

TEST(Plan, AWaitDoesNotAskAMemberThatSleepsInAFailpoint) {
  const auto plan = planned(
      "cluster 3\nsettle election\nfailpoint n1 defragBeforeCopy sleep(9000)\n"
      "defrag --endpoints=n1 &\nrun 1s\nexpect n1.status == up\n");

  ASSERT_TRUE(plan) << plan.error().detail;
  const auto wait = std::ranges::find(plan->steps, 5U, &real::Step::line);
  ASSERT_NE(wait, plan->steps.end());
  EXPECT_THAT(get<real::WaitUntil>(wait->what).caught_up, ::testing::ElementsAre(2U, 3U));
}

using Forms = std::vector<std::string>;

Forms samples_for(std::string_view word) {
  static const std::map<std::string_view, Forms> samples{
      {"MEMBER", {"n2", "leader", "n1.lead", "{n1.vote}"}},
      {"MEMBER...", {"n2", "leader"}},
      {"PARTY", {"leader", "c1"}},
      {"GROUPS", {"leader"}},
      {"ID", {"n2", "leader"}},
      {"LINK", {"leader->n2", "n1<->n2"}},
      {"LEASE", {"L1"}},
      {"WATCH", {"w1"}},
      {"DURATION", {"10ms"}},
      {"POINT", {"raftBeforeSave"}},
      {"TYPE", {"MsgApp"}},
      {"#K", {"#1"}},
      {"LANE", {"apply"}},
      {"TIMER", {"tick"}},
      {"PATH", {"db"}},
      {"TERM", {"sleep(1)"}},
      {"TEXT", {"get a"}},
      {"KEY", {"a"}},
      {"NAME", {"a"}},
      {"CONDITION", {"true"}},
      {"EXPR", {"true"}},
      {"ASSERTION", {"true"}},
      {"TARGET_VERSION", {"3.5"}},
      {"flags", {}}};
  if (samples.contains(word)) return samples.at(word);
  return {word.front() >= 'A' && word.front() <= 'Z' ? "1" : std::string(word)};
}

// Expands a usage line up to its closing bracket: every alternative, with and without each optional part.
Forms forms_of(std::string_view& usage) {
  Forms done;
  Forms current{""};
  while (!(usage = trimmed(usage)).empty()) {
    const auto token = usage.substr(0, std::max<std::size_t>(1, usage.find_first_of(" ()[]|")));
    usage.remove_prefix(token.size());
    if (token == ")" || token == "]") break;
    const Forms heads = std::exchange(current, {});
    if (token == "|") {
      done.insert(done.end(), heads.begin(), heads.end());
      current = {""};
      continue;
    }
    if (token == "[") current = heads;
    for (const std::string& tail :
         token == "(" || token == "[" ? forms_of(usage) : samples_for(token)) {
      for (const std::string& head : heads) current.push_back(text("{} {}", head, trimmed(tail)));
    }
  }
  done.insert(done.end(), current.begin(), current.end());
  return done;
}

// Returns whether the line has a plan.
bool expect_planned_or_refused(const std::string& line) {
  SCOPED_TRACE(line);
  const auto plan =
      planned(text("cluster 3\nsettle election\nput a 1\nlease grant 60\nwatch a\n{}\n\n\n\nexpect "
                   "n1.status == up\n",
                   line));
  if (!plan) {
    EXPECT_THAT(plan.error().detail, HasSubstr("s.crank:6"));
    return false;
  }
  const auto check_member = [](const auto& what) {
    if constexpr (requires { what.member; }) {
      EXPECT_TRUE(what.member >= 1 && what.member <= 4) << what.member;
    }
  };
  for (const real::Step& step : plan->steps) visit(check_member, step.what);
  return true;
}

TEST(Plan, EveryDocumentedFormIsPlannedForExistingMembersOrRefusedAtItsLine) {
  int forms = 0;
  int plans = 0;
  for (const script::CommandRow& row : script::command_table()) {
    std::string_view usage = row.usage;
    Forms lines = forms_of(usage);
    for (std::string& line : lines) line.insert(0, row.name);
    lines.emplace_back(row.example);
    forms += static_cast<int>(lines.size());
    plans += static_cast<int>(std::ranges::count_if(lines, expect_planned_or_refused));
  }
  RecordProperty("forms", forms);
  RecordProperty("plans", plans);
  EXPECT_GT(plans, 300) << "the sample arguments no longer fit the commands";
  EXPECT_TRUE(expect_planned_or_refused("crash leader"));
  EXPECT_TRUE(expect_planned_or_refused("stop n1.lead"));
}

}  // namespace
}  // namespace orrery::real_etcd
