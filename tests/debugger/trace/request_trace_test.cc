// Tests the spans, permission checks and transaction lines of single requests.
#include "tests/debugger/trace/traced_run.h"

namespace orrery::trace::testing {
namespace {

using ::testing::IsSupersetOf;

TEST(RequestTrace, TheTraceOfAPutViaAFollowerShowsEveryStageFromProposalToResponse) {
  TracedRun run;
  run.play("watch a --endpoints=n2\nsettle\nput a 1 --endpoints=n2\nsettle");
  const RequestTrace trace = run.trace("put a");
  EXPECT_THAT(
      span_texts(trace),
      ::testing::UnorderedElementsAre(
          "c1 -> n2: put", "n2: identify the user, validate", "n2: propose, forward to leader n1",
          text("n1: append entry {}", trace.entry.value()), "n1: WAL fsync",
          "n2: replicate, WAL fsync", "n3: replicate, WAL fsync",
          ::testing::MatchesRegex("n1: commit: [23] of 3 disks"), "n2: apply",
          "n2: write revision 2", "n2: notify 1 watcher", "n1: apply", "n3: apply",
          "n2 -> c1: revision 2"));
  EXPECT_EQ(trace.entry, run.world().member(1).running().applied);
  EXPECT_EQ(trace.effect, WriteEffect::Taken);
}

TEST(RequestTrace, ShowsALinearizableReadWaitingForItsReadIndexAndASerializableOneAsStale) {
  TracedRun run;
  run.play("put a 1\nsettle\nhold n2 apply\nput a 2\nget a --endpoints=n2 &\nrun 100ms");
  const std::uint64_t index = run.world().member(1).running().applied.value();
  const RequestTrace waiting = run.trace("get a");
  EXPECT_THAT(span_texts(waiting),
              IsSupersetOf({std::string("n2: ReadIndex from leader n1"),
                            text("n2: wait for applied index {} (open)", index)}));
  EXPECT_EQ(
      waiting.cause,
      text("n2 must apply the log up to the read index {}, and is at {}: n2's apply loop is held.",
           index, index - 1));
  run.play("get a --consistency=s --endpoints=n2 --client=c2");
  EXPECT_THAT(run.trace("get a (serial").cause,
              HasSubstr("at revision 2, while another member was already at 3"));
}

TEST(RequestTrace, KeepsTheHandlersOfACallThatIsForwardedTwiceApart) {
  TracedRun run;
  run.play("lease timetolive 77 --endpoints=n2 &\nhold n1 handler at handler.serve\nrun 600ms");
  EXPECT_THAT(span_texts(run.trace("lease")),
              IsSupersetOf({"n1: serve from local state (open)", "n1: serve from local state"}));
  run.play("crash n1");
  EXPECT_THAT(span_texts(run.trace("lease")),
              Contains("n1: serve from local state: crashed (failed)"));
}

TEST(RequestTrace, AWriteThatTimedOutMayTakeEffectUntilItIsAppliedOrOverwritten) {
  TracedRun run;
  run.play("mark start\npartition n1\nput a 1 --endpoints=n1");
  EXPECT_EQ(run.trace("put a").outcome, RequestOutcome::TimedOut);
  EXPECT_THAT(run.trace("put a").cause, HasSubstr("lost its place in the log"));
  EXPECT_EQ(run.trace("put a").effect, WriteEffect::Never);

  run.play("heal\nsettle election\nhold n2 apply\nput b 1 --endpoints=n2");
  EXPECT_EQ(run.trace("put b").note, "It has taken effect despite the error.");

  run.play(
      "release\nsettle\nmove-leader n1\nsettle election\ncrash n2\ncrash n3\nput c 1 "
      "--endpoints=n1");
  EXPECT_THAT(run.trace("put c").cause,
              HasSubstr("on 1 of 3 disks and needs a quorum of 2: n2 and n3 are down"));
  EXPECT_EQ(run.trace("put c").note, "It may still take effect.");
  run.play("restart n2\nrun 5s");
  EXPECT_EQ(run.trace("put c").effect, WriteEffect::Taken);
}

TEST(RequestTrace, ASlowWatcherGoesThroughVictimsAndUnsyncedBackToSynced) {
  TracedRun run;
  run.play(
      "watch a --window=64 --name=w1\npause w1\nrepeat 300 put a "
      "01234567890123456789012345678901234567%");
  EXPECT_THAT(run.trace("watch").cause,
              StartsWith("The channel on n1 is full: c1 stopped reading at step"));
  run.play("resume w1\nrun 2s");
  std::vector<std::string> groups;
  for (const Span& one : run.trace("watch").spans) {
    if (one.kind == Span::Kind::Watcher) groups.push_back(one.label);
  }
  EXPECT_THAT(groups, ElementsAre("synced", "victim", "unsynced", "synced"));
  EXPECT_THAT(run.play("trace w1"), HasSubstr("receive 300 events, up to revision 301"));
}

TEST(RequestTrace, ADeniedTransactionShowsEachPermissionCheckAndExecutesNothing) {
  TracedRun run;
  run.play(text("{}put /jobs/17 new --user=alice:pw", kUsers));
  run.play(
      R"(txn --user=alice:pw if mod("/jobs/17") = "2" then put /jobs/17 run; put /locks/17 me else get /jobs/17)");
  run.play("settle");
  const RequestTrace trace = run.trace("txn");
  EXPECT_EQ(trace.effect, WriteEffect::Never);
  EXPECT_THAT(span_texts(trace),
              IsSupersetOf({"c1 -> n1: log in as alice",
                            "n1: check permissions: permission denied (failed)",
                            "n1: compare, write, notify watchers (not reached)"}));
  ASSERT_TRUE(trace.permissions && trace.txn);
  EXPECT_EQ(trace.permissions->deciding()->keys.key, Blob("/locks/17"));
  EXPECT_EQ(trace.permissions->members.size(), 3U);
  for (const MemberVerdict& one : trace.permissions->members)
    EXPECT_EQ(one.refusal, Errc::PermissionDenied);
  std::vector<std::string> details;
  for (const TxnLine& one : trace.txn->lines) details.push_back(one.detail);
  EXPECT_THAT(details, ElementsAre("is 2: would be true", "allowed by role worker",
                                   "denied: no write range contains it", "allowed by role worker"));
}

rpc::TxnRequest nested_put(std::string_view key) {
  rpc::PutRequest put;
  put.key = Blob(key);
  rpc::Compare exists;
  exists.key = Blob("/jobs/1");
  exists.result = rpc::CompareResult::Greater;
  const rpc::TxnRequest inner{{exists}, {}, {rpc::RequestOp{put}}};
  return {{}, {rpc::RequestOp{inner}}, {}};
}

TEST(RequestTrace, AnExternalClientsNestedTransactionShowsTheInnerBranch) {
  TracedRun run;
  run.send_externally(client::ExternalClientRequest{1, 2, nested_put("b"), {}});
  const RequestTrace trace = run.trace("txn on /jobs/1, b");
  ASSERT_TRUE(trace.txn);
  EXPECT_EQ(trace.txn->revision, 2);
  ASSERT_EQ(trace.txn->lines.size(), 3U);
  EXPECT_EQ(trace.txn->lines[1].detail, "is 0: false");
  EXPECT_EQ(trace.txn->lines[2].depth, 1);
  EXPECT_EQ(trace.txn->lines[2].part, TxnLine::Part::Else);
  EXPECT_EQ(trace.txn->lines[2].state, TxnLine::State::Executed);
  EXPECT_THAT(span_texts(trace), Contains("n2 -> c9: revision 2"));
}

// Old releases do not authorize nested transactions, and the explanation must not claim that they do.
TEST(RequestTrace, APermissionCheckThatAnOldReleaseSkipsIsShownAsNotChecked) {
  TracedRun run("3 --as v3.4.23");
  run.play(text("{}get /jobs/1 --user=alice:pw", kUsers));
  const std::string token = run.world().member(1).running().auth.tokens().rows().begin()->first;
  run.send_externally(client::ExternalClientRequest{1, 1, nested_put("/secret"), token});
  const RequestTrace trace = run.trace("txn");
  EXPECT_EQ(run.index().requests().all().back().user, "alice");
  EXPECT_EQ(trace.outcome, RequestOutcome::Ok);
  EXPECT_EQ(trace.txn->lines.back().detail, "not checked by this member");
}

TEST(RequestTrace, AnExternalClientsWatchIsTracedFromCreationToCancellation) {
  TracedRun run;
  rpc::WatchCreateRequest create;
  create.key = Blob("a");
  run.send_externally(client::ExternalClientWatch{1, 2, create, {}});
  run.play("put a 1\nsettle");
  run.send_externally(client::ExternalClientWatch{1, 2, rpc::WatchCancelRequest{0}, {}});
  EXPECT_THAT(span_texts(run.trace("watch")),
              ElementsAre("c9 -> n2: watch", "n2: synced", "c9: receive 1 event, up to revision 2",
                          "c9: canceled"));
}

// etcd #11651
TEST(RequestTrace, WithTheAuthRevisionBugOnShowsOneMemberRejectingAWriteTheOthersApply) {
  TracedRun run("3 --as v3.4 --bug auth_ops_skip_ci_save");
  run.play(
      text("{}put marker x --user=root:pw\nrole grant-permission reader read k --user=root:pw\nrun "
           "200ms\n"
           "crash n3\nrestart n3\nrun 1s\nput /jobs/1 v --user=alice:pw\nsettle",
           kUsers));
  const RequestTrace trace = run.trace("put /jobs/1");
  EXPECT_EQ(trace.outcome, RequestOutcome::Ok);
  ASSERT_TRUE(trace.permissions);
  const MemberVerdict& third = trace.permissions->members.at(2);
  EXPECT_EQ(third.refusal, Errc::AuthOldRevision);
  EXPECT_EQ(third.auth_revision, trace.permissions->request_revision + 1);
  EXPECT_THAT(trace.note, HasSubstr("n3 rejected it: their auth revisions are 11 and 12"));
}

TEST(PermissionCheck, TheCanCommandMergesTheRangesOfAUsersRolesAndSendsNoRequest) {
  TracedRun run;
  run.play(
      text("{}role grant-permission reader read /config0 /jobs/ --user=root:pw\nsettle", kUsers));
  const std::size_t position = run.timeline().position();
  const std::string allowed = run.play("can alice read /config/a /jobs/z");
  EXPECT_THAT(
      allowed,
      StartsWith(
          "Yes. User alice may read /config/a to /jobs/z: allowed by roles reader and worker."));
  EXPECT_THAT(allowed, HasSubstr("may read: /config/ to /jobs0\n  may write: /jobs/*\n"));
  EXPECT_THAT(run.play("can alice write /config/a"),
              StartsWith("No. No role of user alice may write /config/a"));
  EXPECT_THAT(run.play("can bob read a --member n2"),
              StartsWith("No. User bob does not exist on n2."));
  EXPECT_EQ(run.timeline().position(), position);
}

TEST(TraceCommand, TheErrorForAnUnknownRequestListsTheExistingOnes) {
  TracedRun run;
  EXPECT_THAT(
      run.play("trace r7"),
      HasSubstr("there is no request or watch \"r7\": the requests up to this step are r1 to r1"));
  EXPECT_THAT(run.play("jump 0\ntrace"), HasSubstr("no request has been sent up to this step"));
}

}  // namespace
}  // namespace orrery::trace::testing
