// Provokes every error in etcd's list that the simulator can return, and checks that "Why?" names the fact that
// caused it.
#include <algorithm>
#include <array>
#include <set>

#include "tests/debugger/trace/traced_run.h"
#include "tests/debugger/why/question/asked_step.h"

namespace orrery::trace::testing {
namespace {

struct ErrorCase {
  Errc code;
  std::string_view lines;
  std::string_view fact;  // a part of the first sentence
  std::string_view cluster = "3";
  bool has_users = false;
};

constexpr ErrorCase with_users(ErrorCase one) {
  one.has_users = true;
  return one;
}

#define ORRERY_ADD_LEARNER "run 6s\nmember add n4 --learner --peer-urls=http://127.0.0.1:42380\n"

constexpr auto kErrorCases = std::to_array<ErrorCase>({
    {Errc::EmptyKey, R"(put "" v)", "The key of the put is empty"},
    {Errc::KeyNotFound, "put a --ignore-value", "The key a does not exist at revision 1"},
    {Errc::LeaseProvided, "put a v --ignore-lease --lease=7b", "also has the lease 7b"},
    {Errc::TooManyOps, "txn if then put a 1; put b 1; put c 1",
     "3 operations, and --max-txn-ops leaves room for 2", "3 --max-txn-ops 2"},
    {Errc::DuplicateKey, "txn if then put a 1; put b 1; put b 2 else put a 2", "writes b twice"},
    {Errc::Compacted, "put a 1\nput a 2\ncompact 3\nget a --rev=2",
     "revision 2, but n1 has already compacted at revision 3"},
    {Errc::Compacted, "put a 1\nput a 2\ncompact 3\ncompact 2",
     "revision 2, but n1 has already compacted at revision 3"},
    {Errc::Compacted, "put a 1\nput a 2\ncompact 3\nwatch a --rev=2\nrun 1s",
     "needed revision 2, but n1 had compacted at revision 3"},
    {Errc::Compacted,
     "watch a --window=64 --name=w1\npause w1\nrepeat 300 put a "
     "0123456789012345678901234567890123456789%\n"
     "compact 300\nresume w1\nrun 2s",
     "so its watcher was a victim.\nc1 starts w1 on a.\nc1 stops reading w1."},
    {Errc::FutureRev, "get a --rev=9", "revision 9, but n1's store is only at revision 1"},
    {Errc::FutureRev, "txn if then put a 1; get a --rev=9",
     "revision 9, but n1's store is only at"},
    {Errc::Compacted, "put a 1\nput a 2\ncompact 3\ntxn if then get a; get a --rev=2",
     "revision 2, but n1 has already compacted at revision 3"},
    {Errc::LeaseNotFound, "put a v --lease=7b", "n1 has no lease 7b"},
    {Errc::LeaseNotFound, "lease grant 60\nlease revoke L1\nput a v --lease=L1",
     "Lease L1 was revoked by c1"},
    {Errc::LeaseNotFound, "lease grant 2\nrun 5s\nlease revoke L1",
     "Lease L1 no longer exists: its TTL was 2 s"},
    {Errc::LeaseTtlTooLarge, "lease grant 9000000001",
     "9000000001 s is above the maximum of 9000000000 s"},
    {Errc::NoSpace, "put a v", "reaches its quota of 1000 bytes", "3 --quota-backend-bytes 1000"},
    {Errc::NoSpace, "put a v\nsettle\nput b v", "The NOSPACE alarm of n1 is active",
     "3 --quota-backend-bytes 1000"},
    {Errc::RequestTooLarge,
     "put a 0123456789012345678901234567890123456789012345678901234567890123456789"
     "0123456789012345678901234567890123456789",
     "--max-request-bytes is 100", "3 --max-request-bytes 100"},
    {Errc::CorruptCluster,
     "put a hello\nrun 1s\ncrash n2\nflip n2 key a\nrestart n2\nrun 12s\nput b v",
     "The CORRUPT alarm of n2 is active", "3 --corrupt-check-time 5s"},
    {Errc::UserEmpty, R"(user add ":pw")", "The name of the new user is empty"},
    with_users({Errc::UserEmpty, "put a v", "the request (put) names no user"}),
    {Errc::RoleEmpty, R"(role add "")", "The name of the new role is empty"},
    with_users(
        {Errc::AuthFailed, "get a --user=alice:no", "The password given for user alice is wrong"}),
    with_users({Errc::AuthFailed, "get a --user=bob:pw", "User bob does not exist"}),
    with_users({Errc::InvalidAuthMgmt, "user delete root --user=root:pw",
                "`user delete root` would leave nobody"}),
    {Errc::InvalidAuthMgmt, "role add r\nrole grant-permission r read b a",
     "its end a is not after its key b"},
    with_users({Errc::AuthOldRevision,
                "put /jobs/1 v --user=alice:pw --endpoints=n2 &\nuntil n1.last == n2.applied + 1\n"
                "until n2.applied == n1.last\nhold n2->n1\nrole add other --user=root:pw "
                "--client=c2\nrelease\nrun 1s",
                "alice carries auth revision 10, but n2 is at auth revision 11"}),
    {Errc::RootUserNotExist, "auth enable", "User root does not exist"},
    {Errc::RootRoleNotExist, "user add root:pw\nauth enable",
     "User root does not have the role root"},
    {Errc::UserAlreadyExist, "user add bob:pw\nuser add bob:pw", "User bob already exists"},
    {Errc::UserNotFound, "user get bob", "User bob does not exist"},
    {Errc::RoleAlreadyExist, "role add r\nrole add r", "Role r already exists"},
    {Errc::RoleNotFound, "user add bob:pw\nuser grant-role bob r", "Role r does not exist"},
    {Errc::RoleNotGranted, "user add bob:pw\nuser revoke-role bob r",
     "User bob does not have the role r"},
    {Errc::PermissionNotGranted, "role add r\nrole revoke-permission r /a/ --prefix",
     "Role r has no permission on exactly /a/*"},
    {Errc::AuthNotEnabled, "get a --user=bob:pw",
     "Authentication is off, so user bob cannot log in"},
    with_users({Errc::PermissionDenied, "put /locks/17 v --user=alice:pw",
                "No role of user alice may write /locks/17"}),
    with_users({Errc::PermissionDenied, "get / --prefix --user=alice:pw",
                "alice may not read /*: only a part is granted"}),
    with_users({Errc::PermissionDenied, "watch /locks/ --prefix --user=alice:pw\nrun 1s",
                "No role of user alice may read /locks/*"}),
    with_users({Errc::PermissionDenied, "role add r --user=alice:pw",
                "alice does not have the role root, which role add requires"}),
    with_users({Errc::PermissionDenied,
                "lease grant 60 --user=root:pw\nput /secret v --lease=L1 --user=root:pw\nlease "
                "revoke L1 --user=alice:pw",
                "may write /secret, which is attached to lease L1"}),
    {Errc::MemberUrlsInvalid, "member add n4 --peer-urls=nowhere", "The peer URLs nowhere are not"},
    {Errc::MemberNotFound, "member remove abc", "No member of the cluster has the ID abc"},
    {Errc::MemberExists,
     ORRERY_ADD_LEARNER "member add n4 --learner --peer-urls=http://127.0.0.1:42380",
     "n4 already has the peer URL http://127.0.0.1:42380"},
    {Errc::PeerUrlExists, "member update n2 --peer-urls=http://127.0.0.1:32380",
     "n3 already has the peer URL"},
    {Errc::MemberNotLearner, "member promote n2", "n2 is already a voter"},
    {Errc::TooManyLearners,
     ORRERY_ADD_LEARNER "member add n5 --learner --peer-urls=http://127.0.0.1:52380",
     "already has 1 learner, and its limit on learners is 1"},
    {Errc::NotEnoughStarted,
     "member add n2 --peer-urls=http://127.0.0.1:22380\nmember add n3 "
     "--peer-urls=http://127.0.0.1:32380",
     "only 1 of 3 voters would have been started", "1"},
    {Errc::LearnerNotReady, ORRERY_ADD_LEARNER "member promote n4",
     "The learner n4 has the log up to index 0"},
    {Errc::UnhealthyCluster, "run 6s\ncrash n3\nrun 1s\nmember remove n2",
     "n1 counts 2 voters as connected"},
    {Errc::NotForLearner, ORRERY_ADD_LEARNER "join n4\nrun 2s\nput a v --endpoints=n4",
     "n4 is a learner"},
    {Errc::NotLeader, "move-leader n3 --endpoints=n2", "the endpoint n2 was not the leader"},
    {Errc::BadLeaderTransferee, ORRERY_ADD_LEARNER "move-leader n4", "The target n4 is a learner"},
    {Errc::LeaderTransferTimeout, "crash n3\nmove-leader n3\nrun 1s",
     "for n3 to take over.\nn3 crashes"},
    {Errc::ProposalDropped, "crash n3\nmove-leader n3 --client=c2 &\nrun 10ms\nput a v",
     "n1 is transferring its leadership to n3"},
    {Errc::DowngradeTargetFormat, "downgrade validate soon", "The target soon is not a version"},
    {Errc::DowngradeTargetInvalid, "run 5s\ndowngrade validate 3.2",
     "version is 3.6.0, and the target 3.2 is not"},
    {Errc::DowngradeInProcess, "run 5s\ndowngrade enable 3.5\ndowngrade enable 3.5",
     "A downgrade to 3.5.0 is already"},
    {Errc::NoInflightDowngrade, "run 5s\ndowngrade cancel", "at version 3.5.0, and no downgrade",
     "3 --as v3.5"},
    {Errc::NoLeader, "watch a --require-leader --endpoints=n2\npartition n2\nrun 8s",
     "it required a leader, and n2 had none. n2 heard nothing from the leader n1"},
    {Errc::LeaderChanged, "partition n1\nget a --endpoints=n2",
     "While n2 waited for its read index, n"},
    {Errc::Timeout, "hold n2 raft\nhold n3 raft\nput a v",
     "was on 1 of 3 disks, and a quorum is 2. The put may still take effect.\n"
     "n2's Raft loop is paused until it is released.\nn3's Raft loop is paused"},
    {Errc::Timeout, "partition n3\nget a --endpoints=n3",
     "confirm its read index with a quorum. n3's MsgReadIndex to n1 was lost on a cut link"},
    {Errc::Timeout, "hold n2 apply\nput a v\nget a --endpoints=n2",
     "read index 6, from 5.\nn2's apply loop is paused"},
    {Errc::TimeoutLeaderFail, "crash n1\nput a v --endpoints=n2\nrun 3s",
     "to the leader n1, which was down"},
    {Errc::TimeoutConnectionLost, "cut n2->n1\nput a v --endpoints=n2\nrun 3s",
     "to the leader n1 over a cut link.\nThe link from n2 to n1 is cut"},
    {Errc::Unavailable, "put a v --endpoints=n2 &\nuntil n1.last > n1.commit\ncrash n2\nrun 1s",
     "n2 stopped before it responded"},
    {Errc::Unmapped, "auth status", "n1 runs etcd 3.4", "3 --as v3.4"},
});

#undef ORRERY_ADD_LEARNER

// The step at which a client last received this error, or 0.
std::size_t step_of_error(const EventIndex& index, Errc code) {
  std::size_t out = 0;
  for (const TracedRequest& request : index.requests().all()) {
    if (request.error && request.error->code == code) out = std::max(out, request.last_step);
    for (const RpcAttempt& attempt : request.attempts) {
      // The response to a client that has given up reaches nobody, so the step that sent it is asked about.
      const Milestone* sent = attempt.find(TraceStage::Responded, SIZE_MAX, attempt.member);
      const Milestone* received = attempt.find(TraceStage::Delivered, SIZE_MAX);
      if (received == nullptr || received->number != static_cast<std::int64_t>(code)) continue;
      out = std::max(out, request.has_ended(received->step - 1) ? sent->step : received->step);
    }
  }
  return out;
}

std::string words_of_step(TracedRun& run, std::size_t step) {
  return explain::testing::all_words(explain::testing::why_step(run.timeline(), step));
}

void expect_fact(TracedRun& run, Errc code, std::string_view fact, const std::string& output = {}) {
  const std::size_t step = step_of_error(run.index(), code);
  ASSERT_NE(step, 0U) << "no client received: " << wire_text(code) << "\n" << output;
  EXPECT_THAT(words_of_step(run, step), HasSubstr(std::string(fact))) << wire_text(code);
}

TEST(ErrorCauses, TheWhyCommandGivesTheCauseOfEachErrorOfAConsoleClient) {
  for (const ErrorCase& one : kErrorCases) {
    SCOPED_TRACE(one.lines);
    TracedRun run(one.cluster);
    if (one.has_users) run.play(kUsers);
    const std::string output = run.play(one.lines);
    expect_fact(run, one.code, one.fact, output.substr(0, 400));
  }
}

// etcdctl refuses to send these, or hides their errors.
struct ExternalCase {
  Errc code;
  rpc::Request request;
  std::string_view fact;
  std::string token = {};
};

std::vector<ExternalCase> external_cases() {
  rpc::PutRequest put;
  put.key = Blob("a");
  put.value = Blob("v");
  put.ignore_value = true;
  rpc::RangeRequest get;
  get.key = Blob("a");
  rpc::RangeRequest unsorted = get;
  unsorted.sort_order = static_cast<rpc::SortOrder>(7);
  return {
      {Errc::ValueProvided, put, "The put of a sets --ignore-value, but also has the value v"},
      {Errc::InvalidSortOption, unsorted, "invalid sort option"},
      {Errc::LeaseExist, rpc::LeaseRequest(rpc::LeaseGrantRequest{60, LeaseId(0x7b)}),
       "the ID 7b already exists"},
      {Errc::PermissionNotGiven, rpc::AuthRequest(rpc::AuthRoleGrantPermissionRequest{"r", {}}),
       "The grant to role r carries no permission"},
      {Errc::InvalidAuthToken, get, "n1 has no record of the login", "abcdefghijklmnop.3"},
  };
}

TEST(ErrorCauses, TheWhyCommandGivesTheCauseOfEachErrorOfAnExternalClient) {
  for (const ExternalCase& one : external_cases()) {
    TracedRun run;
    if (!one.token.empty()) run.play(kUsers);
    for (const client::CallId call_id : {1U, 2U}) {
      run.send_externally(client::ExternalClientRequest{call_id, 1, one.request, one.token});
    }
    expect_fact(run, one.code, one.fact);
  }
}

TEST(ErrorCauses, TheWhyCommandNamesTheCrashThatStoppedAnExternalClientsRequest) {
  TracedRun run;
  run.play("hold n1 apply");
  run.send_externally(client::ExternalClientRequest{1, 1, rpc::CompactionRequest{1, false}, {}});
  run.play("crash n1\nrun 1s");
  expect_fact(run, Errc::Stopped, "n1 stopped before it responded");
}

TEST(ErrorCauses, TheWhyCommandAttributesTooManyRequestsToTheGapBetweenCommitAndApply) {
  TracedRun run;
  sim::WorldConfig config = run.timeline().config();
  config.settings.calls.apply_gap = 1;
  run.adopt(sim::Timeline(config));
  run.play("settle election\nhold n2 apply\nput a 1\nput a 2\nrun 1s\nput a 3 --endpoints=n2");
  expect_fact(run, Errc::TooManyRequests, "accepts no proposal beyond a gap of 1");
}

TEST(ErrorCauses, EveryErrorCodeThatAMemberReturnsIsCoveredByATestCase) {
  // No member returns the first two. The response to a canceled call reaches no client.
  std::set covered{Errc::NotCapable, Errc::TimeoutWaitApplied, Errc::Canceled};
  covered.insert({Errc::Stopped, Errc::TooManyRequests});  // the two tests above
  for (const ErrorCase& one : kErrorCases) covered.insert(one.code);
  for (const ExternalCase& one : external_cases()) covered.insert(one.code);
  for (int code = 0; code <= static_cast<int>(Errc::Unmapped); ++code) {
    EXPECT_TRUE(covered.contains(static_cast<Errc>(code))) << wire_text(static_cast<Errc>(code));
  }
}

TEST(ErrorCauses, TheWhyCommandNamesTheFailedTxnCompareAndTheActualValue) {
  TracedRun run;
  run.play(
      "put a 1\ntxn if version(\"a\") = \"1\" and value(\"a\") = \"2\" then put a 3 else put c "
      "failed");
  EXPECT_THAT(words_of_step(run, run.timeline().position()),
              HasSubstr(R"(The compare value("a") = "2" is false: the value of a is "1".)"));
  run.play(R"(txn if value("b") != "x" then put a 3)");
  EXPECT_THAT(run.play("why"),
              HasSubstr(R"(because the compare value("b") != "x" was false: b did not exist, and )"
                        "every compare of a missing value is false"));
}

TEST(ErrorCauses, TheWhyCommandExplainsAWatchsInvalidRangeOrStartRevision) {
  TracedRun run;
  run.play("watch a --rev=-1\nrun 1s");
  expect_fact(run, Errc::Compacted, "start revision -1 is negative");
  rpc::WatchCreateRequest create;
  create.key = Blob("b");
  create.range_end = Blob("a");
  run.send_externally(client::ExternalClientWatch{1, 1, create, {}});
  expect_fact(run, Errc::Unmapped, "its end a is not after its key b");
}

// The leader proposes the revocation of an expired lease, but a client's revocation is ahead of it in the log.
TEST(ErrorCauses, AFailedLeaseExpiryIsAttributedToTheClientThatRevokedTheLeaseFirst) {
  TracedRun run;
  run.play("lease grant 2\nhold n1 apply\nlease revoke L1 --endpoints=n2\nrun 3s\nrelease\nsettle");
  const TracedRequest& expiry = run.index().requests().all().back();
  ASSERT_EQ(expiry.text, "lease L1 expires");
  EXPECT_THAT(words_of_step(run, expiry.last_step), StartsWith("Lease L1 was revoked by c1."));
}

TEST(ErrorCauses, ADeniedEntryOnAFollowerIsAttributedToTheMissingPermission) {
  TracedRun run;
  run.play(text("{}put /locks/17 v --user=alice:pw\nsettle", kUsers));
  const RpcAttempt& attempt = run.index().requests().all().back().attempts.back();
  EXPECT_THAT(words_of_step(run, attempt.find(TraceStage::Applied, SIZE_MAX, 3)->step),
              StartsWith("No role of user alice may write /locks/17"));
}

}  // namespace
}  // namespace orrery::trace::testing
