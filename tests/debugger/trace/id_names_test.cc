// Tests that a name works wherever a command takes the ID of a member or a lease.
#include "tests/debugger/trace/traced_run.h"
#include "trace/lease_names.h"

namespace orrery::trace::testing {
namespace {

std::string last_command(const TracedRun& run) {
  return run.timeline().branches().back().commands.back().line;
}

TEST(IdNames, MemberPromoteMoveLeaderAndMemberRemoveAcceptAMemberName) {
  TracedRun run("1");
  run.play(
      "member add n2 --learner --peer-urls=http://127.0.0.1:22380\njoin n2\nrun 6s\nmember promote "
      "n2");
  EXPECT_EQ(last_command(run), text("member promote {:x}", run.world().member(2).id().value()));
  run.play("move-leader n2\nrun 6s\nmember remove n1 --endpoints=n2\nrun 1s");
  EXPECT_EQ(run.play("print n2.voters"), "[\"n2\"]\n");
}

TEST(IdNames, AMemberThatNeverStartedCanBeRemovedByTheNameGivenToMemberAdd) {
  for (const char* url : {"http://127.0.0.1:42380", "http://10.0.0.4:2380"}) {
    TracedRun run;
    run.play(text("run 6s\nmember add n4 --learner --peer-urls={}", url));
    EXPECT_THAT(run.play("member remove n4"), HasSubstr("removed from cluster")) << url;
  }
}

TEST(IdNames, AnUnknownMemberOrLeaseNameIsAnErrorAndSendsNoRequest) {
  TracedRun run;
  const std::size_t position = run.timeline().position();
  EXPECT_THAT(run.play("member remove n7"), HasSubstr("there is no member n7"));
  for (const char* line : {"put a 1 --lease=L1", "lease revoke L0", "lease timetolive L-00beef",
                           "perform c1 put a 1 --lease=L1", "txn if then put a 1 --lease L1",
                           R"(txn if lease("a") = "L1" then put a 1)"}) {
    EXPECT_THAT(run.play(line), HasSubstr("there is no lease L")) << line;
  }
  EXPECT_EQ(run.timeline().position(), position);
}

TEST(IdNames, ALeaseNameIsResolvedInPutTxnAndLeaseCommandsButNotInValues) {
  TracedRun run;
  run.play("lease grant 60 --endpoints=n3\nlease grant 70\nput a L1 --lease=L2");
  EXPECT_THAT(
      run.play(
          R"(txn if lease("a") = "L2" and value("a") = "L1" then put b "--lease=L2" --lease L1)"),
      StartsWith("SUCCESS"));
  EXPECT_THAT(run.play("lease timetolive L1 --keys"),
              HasSubstr("TTL(60s), remaining(59s), attached keys([b])"));
  EXPECT_EQ(run.play("get b --print-value-only"), "--lease=L2\n");
  EXPECT_THAT(run.play("lease keep-alive L2 --once"), HasSubstr("TTL(70)"));
  run.play("lease revoke L2");
  EXPECT_EQ(run.play("get a"), "");
}

TEST(IdNames, AnExternalClientsLeaseIsNamedAfterItsId) {
  TracedRun run;
  const LeaseId id(0x6a6c'7768'003a'04f1);
  run.send_externally(
      client::ExternalClientRequest{1, 1, rpc::LeaseRequest(rpc::LeaseGrantRequest{60, id}), {}});
  EXPECT_EQ(LeaseNames(run.world()).name_of(id), "L-6a04f1");
  EXPECT_EQ(LeaseNames(run.world()).name_of(LeaseId(0x1e21'7768'003a'04f1)), "L-1e04f1");
  EXPECT_THAT(run.play("lease revoke L-6a04f1"), HasSubstr("6a6c7768003a04f1 revoked"));
}

}  // namespace
}  // namespace orrery::trace::testing
