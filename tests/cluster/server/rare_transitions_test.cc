// Takes the transitions of the goroutines that no lab, golden run or museum script takes.
#include <initializer_list>
#include <string>
#include <utility>

#include <gmock/gmock.h>

#include "proto/codec.h"
#include "proto/v2_request.h"
#include "tests/cluster/server/services.h"

namespace orrery::server {
namespace {

using namespace testing;

class RareTransitions : public ::testing::Test {
 protected:
  using Phase = CallPhase;

  void start(Version version = Version::V3_6) {
    config_.version = version;
    world_ = elected(config_);
    leader_ = leader_of(world_);
    follower_ = leader_ % 3 + 1;
  }

  // Sends the request as c2, and holds its handler once that is in the phase.
  sim::RunLane hold_call_at(Phase phase, rpc::Request request, std::uint32_t via) {
    const client::BeginCall call{.line = "held", .via = via, .request = std::move(request)};
    EXPECT_TRUE(world_.perform(sim::Submit{2, call}));
    sim::RunLane out;
    EXPECT_TRUE(run_until(world_, [&](const World& w) {
      for (const auto& [no, handler] : memory(w, via).handlers) {
        out = lane(via, LaneKind::Handler, no);
        if (phase_of(handler) == phase) return true;
      }
      return false;
    }));
    hold(world_, out);
    return out;
  }

  Phase next_phase(const sim::RunLane& handler) {
    unhold(world_, handler);
    EXPECT_TRUE(world_.perform(handler));
    return phase_of(*memory(world_, handler.member).handlers.find(handler.lane.no));
  }

  std::string held_answer() {
    EXPECT_TRUE(run_until(world_, [](const World& w) { return answered(w, 2); }));
    return last_word(world_, 2);
  }

  void hand_over_leadership() {
    const rpc::MoveLeaderRequest request{world_.member(follower_).id()};
    EXPECT_EQ(ask(world_, rpc::MaintenanceRequest(request), leader_), "ok");
    run_for(world_, millis(50));
  }

  void write(int count, std::uint32_t via) {
    for (int i = 0; i < count; ++i) EXPECT_EQ(ask(world_, put_under("k", LeaseId(0)), via), "ok");
  }

  void reconnect(std::uint32_t no) {
    for (const std::uint32_t other : {no % 3 + 1, (no + 1) % 3 + 1}) {
      EXPECT_TRUE(world_.perform(sim::HealLink{member_address(no), member_address(other)}));
      EXPECT_TRUE(world_.perform(sim::HealLink{member_address(other), member_address(no)}));
    }
  }

  void start_with_short_logs(Version version) {
    config_.settings.snapshots.count = 5;
    config_.settings.snapshots.catch_up_entries = 2;
    start(version);
  }

  void expect_caught_up(std::uint32_t no, std::int64_t revision) {
    ASSERT_TRUE(run_until(world_, caught_up));
    EXPECT_EQ(memory(world_, no).store.current_revision(), revision);
  }

  sim::WorldConfig config_;
  World world_{config_};
  std::uint32_t leader_ = 0;
  std::uint32_t follower_ = 0;
};

// -- the handler

TEST_F(RareTransitions, ACallWithoutAUserEndsAtAdmission) {
  start(Version::V3_7);
  const LeaseId id = grant(world_, 60);
  EXPECT_EQ(ask(world_, put_under("k", id)), "ok");
  enable_auth(world_);
  run_for(world_, millis(50));
  for (const rpc::Request& request :
       std::initializer_list<rpc::Request>{rpc::MaintenanceRequest(rpc::HashRequest{}),
                                           rpc::LeaseRequest(rpc::LeaseKeepAliveRequest{id})}) {
    EXPECT_EQ(ask(world_, request), "etcdserver: user name is empty");
  }
}

TEST_F(RareTransitions, ALeaseQueryEndsAtAdmissionOnAMemberThatServesNoClient) {
  start();
  cut_off(world_, follower_);
  ASSERT_TRUE(world_.perform(sim::Crash{.member = follower_, .survivors = {}}));
  ASSERT_TRUE(world_.perform(sim::Restart{follower_}));
  const auto call =
      hold_call_at(Phase::Admit, rpc::LeaseRequest(rpc::LeaseLeasesRequest{}), follower_);
  EXPECT_EQ(next_phase(call), Phase::Answer);
  EXPECT_NE(held_answer(), "ok");
}

TEST_F(RareTransitions, ACallThatNeedsAReadIndexFailsWithTheReadLoop) {
  for (const rpc::Request& request : std::initializer_list<rpc::Request>{
           rpc::ClusterRequest(rpc::MemberListRequest{true}),
           rpc::MaintenanceRequest(rpc::DowngradeRequest{.version = "3.5"})}) {
    config_.settings.calls.request_timeout = seconds(2);
    start();
    cut_off(world_, follower_);
    const auto call = hold_call_at(Phase::WaitRead, request, follower_);
    run_for(world_, seconds(3));
    EXPECT_EQ(next_phase(call), Phase::Answer);
    EXPECT_NE(held_answer(), "ok");
  }
}

TEST_F(RareTransitions, AnyProposalIsRefusedWhileTheApplyLoopIsFarBehind) {
  config_.settings.calls.apply_gap = 2;
  start();
  hold(world_, lane(follower_, LaneKind::Apply));
  write(5, leader_);
  EXPECT_EQ(ask(world_, rpc::MaintenanceRequest(rpc::AlarmRequest{}), follower_),
            "etcdserver: too many requests");
}

TEST_F(RareTransitions, HashAnswersWithTheBackendsHash) {
  start();
  EXPECT_EQ(ask(world_, rpc::MaintenanceRequest(rpc::HashRequest{}), leader_), "ok");
  EXPECT_EQ((last_response<rpc::MaintenanceResponse, rpc::HashResponse>(world_).hash),
            memory(world_, leader_).backend.hash(false));
}

TEST_F(RareTransitions, AnUpdateNeedsValidUrls) {
  start();
  const rpc::MemberUpdateRequest request{world_.member(1).id(), {"no url"}};
  EXPECT_EQ(ask(world_, rpc::ClusterRequest(request)), wire_text(Errc::MemberUrlsInvalid));
}

TEST_F(RareTransitions, APromotionNeedsEnoughStartedVoters) {
  config_.members = 1;
  start();
  stay_connected(world_);
  const rpc::MemberAddRequest request{{"http://10.0.0.9:2380"}, false};
  EXPECT_EQ(ask(world_, rpc::ClusterRequest(request)), "ok");
  EXPECT_EQ(ask(world_, rpc::ClusterRequest(rpc::MemberPromoteRequest{world_.member(1).id()})),
            wire_text(Errc::NotEnoughStarted));
}

TEST_F(RareTransitions, Release34LacksAuthStatusAndForwardsNoToken) {
  start(Version::V3_4);
  EXPECT_THAT(ask(world_, rpc::AuthRequest(rpc::AuthStatusRequest{})),
              ::testing::HasSubstr("unknown method AuthStatus"));
  enable_auth(world_);
  EXPECT_THAT(
      ask(world_, rpc::ClusterRequest(rpc::MemberPromoteRequest{NodeId(9)}), follower_, "root"),
      ::testing::HasSubstr("deadline exceeded"));
}

TEST_F(RareTransitions, AMemberThatHasBecomeTheLeaderServesWhatItWasAboutToForward) {
  start();
  rpc::LeaseTimeToLiveRequest request;
  request.id = grant(world_, 60);
  const auto query = hold_call_at(Phase::Forward, rpc::LeaseRequest(request), follower_);
  hand_over_leadership();
  run_for(world_,
          seconds(1));  // a call that has had no leader looks again after an election timeout
  EXPECT_EQ(next_phase(query), Phase::Serve);
  EXPECT_EQ(held_answer(), "ok");

  start();
  const auto promotion = hold_call_at(
      Phase::Forward, rpc::ClusterRequest(rpc::MemberPromoteRequest{NodeId(9)}), follower_);
  hand_over_leadership();
  run_for(world_, seconds(1));
  EXPECT_EQ(next_phase(promotion), Phase::Admit);
  EXPECT_EQ(held_answer(), wire_text(Errc::MemberNotFound));
}

TEST_F(RareTransitions, ARenewalIsForwardedIfItsMemberIsDemotedHalfway) {
  start();
  const rpc::LeaseKeepAliveRequest request{grant(world_, 60, leader_)};
  const auto renewal = hold_call_at(Phase::Refresh, rpc::LeaseRequest(request), leader_);
  hand_over_leadership();
  EXPECT_EQ(next_phase(renewal), Phase::Forward);
  ASSERT_EQ(held_answer(), "ok");
  EXPECT_EQ((last_response<rpc::LeaseResponse, rpc::LeaseKeepAliveResponse>(world_, 2).ttl), 60);
}

TEST_F(RareTransitions, AStalledLeaderThatCannotConfirmItsLeadershipRenewsNothing) {
  config_.settings.calls.request_timeout = seconds(2);
  start();
  const rpc::LeaseKeepAliveRequest request{grant(world_, 60, leader_)};
  ASSERT_TRUE(run_until(world_, [&](const World& w) {
    return memory(w, leader_).raft_lane.phase == RaftLane::Phase::LeaderSend;
  }));
  hold(world_, lane(leader_, LaneKind::Raft));
  run_for(world_, millis(500));
  EXPECT_EQ(ask(world_, rpc::LeaseRequest(request), leader_), "not a primary lessor");
}

// -- the apply loop

TEST_F(RareTransitions, TheApplyLoopSendsASnapshotRightAfterTakingOne) {
  start_with_short_logs(Version::V3_5);
  cut_off(world_, follower_);
  write(20, leader_);
  for (int i = 0; i < 6; ++i) ASSERT_TRUE(world_.perform(put("k", "v", 1, leader_)));
  ASSERT_TRUE(run_until(
      world_, [&](const World& w) { return apply_at(w, leader_, ApplyLane::Phase::Decide); }));
  hold(world_, lane(leader_, LaneKind::Apply));
  reconnect(follower_);
  ASSERT_TRUE(run_until(
      world_, [&](const World& w) { return !memory(w, leader_).snap_send.asked.empty(); }));
  unhold(world_, lane(leader_, LaneKind::Apply));
  ASSERT_TRUE(run_until(world_, [&](const World& w) {
    return !apply_at(w, leader_, ApplyLane::Phase::Decide) &&
           !apply_at(w, leader_, ApplyLane::Phase::CommitFirst);
  }));
  EXPECT_TRUE(apply_at(world_, leader_, ApplyLane::Phase::CommitMerge));
  expect_caught_up(follower_, 27);
}

TEST_F(RareTransitions, AUsersV2RequestIsAppliedAndChangesNothing) {
  config_.members = 1;
  config_.settings.members.others_outside = true;
  start(Version::V3_4);
  run_for(world_, seconds(1));
  const Index before = memory(world_, leader_).applied;
  raftpb::Entry entry;
  entry.data =
      Blob(rpc::encode(rpc::V2Request{.id = 7, .method = "PUT", .path = "/1/k", .val = "v"}));
  raftpb::Message proposal;
  proposal.type = raftpb::MessageType::Prop;
  proposal.entries.push_back(entry);
  proposal.to = world_.member(1).id();
  ASSERT_TRUE(world_.perform(sim::Arrive{.sender = {}, .payload = CopyOnWrite<Payload>(proposal)}));
  run_for(world_, millis(50));
  EXPECT_EQ(memory(world_, leader_).applied, before + 1);
  expect_caught_up(leader_, 1);
}

}  // namespace
}  // namespace orrery::server
