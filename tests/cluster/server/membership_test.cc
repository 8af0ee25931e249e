// Tests membership changes: IDs, validation, joining, learners, promotion and permanent removal.
#include <gtest/gtest.h>

#include "base/switches/bugs.h"
#include "base/text.h"
#include "tests/cluster/server/services.h"

namespace orrery::server {
namespace {

using namespace testing;

std::string ask_cluster(World& world, const rpc::ClusterRequest& request, std::uint32_t via = 0) {
  return ask(world, rpc::Request(request), via);
}

NodeId add(World& world, std::uint32_t no, bool learner) {
  const rpc::MemberAddRequest request{{peer_url_of(no)}, learner};
  const std::string word = ask_cluster(world, request, leader_of(world));
  EXPECT_EQ(word, "ok");
  if (word != "ok") return NodeId(0);
  return last_response<rpc::ClusterResponse, rpc::MemberAddResponse>(world).member.id;
}

bool has_caught_up(const World& world, std::uint32_t no) {
  return memory(world, no).applied == memory(world, leader_of(world)).applied;
}

TEST(MemberIds, MatchTheIdsEtcdDerivesFromPeerUrls) {
  EXPECT_EQ(member_id({"http://127.0.0.1:41380"}, 0), NodeId(17010963214147749224U));
  EXPECT_EQ(member_id({"http://127.0.0.1:2380"}, 0), NodeId(0xb71f75320dc06a6cU));
  EXPECT_NE(member_id({"http://127.0.0.1:2380"}, 1), NodeId(0xb71f75320dc06a6cU));
}

TEST(MemberIds, ADefaultPeerUrlGivesItsMemberNumberAndAnotherUrlGivesZero) {
  EXPECT_EQ(number_of_url("http://127.0.0.1:2380"), 1U);
  EXPECT_EQ(number_of_url("http://127.0.0.1:42380"), 4U);
  EXPECT_EQ(number_of_url("http://127.0.0.1:12380"), 0U);
  EXPECT_EQ(number_of_url("http://somewhere:2380"), 0U);
}

TEST(Members, AConfChangeContextIsEncodedAsTheSameJsonAsInEtcd) {
  rpc::Member member{NodeId(5), "", {"http://a:1", "http://b:2"}, {}, true};
  const std::string json =
      R"({"id":5,"peerURLs":["http://a:1","http://b:2"],"isLearner":true,"isPromote":false})";
  EXPECT_EQ(to_json(ChangeContext{member, false}), json);
  const auto back = parse_change_context(json);
  ASSERT_TRUE(back);
  EXPECT_EQ(back->member, member);
  EXPECT_FALSE(parse_change_context("[]"));
  EXPECT_FALSE(parse_change_context("{}"));
}

TEST(Members, ALearnerJoinsCatchesUpAndIsPromoted) {
  World world = long_connected();
  ASSERT_TRUE(world.perform(put("k", "v")));
  const NodeId id = add(world, 4, true);
  ASSERT_TRUE(world.perform(sim::Join{4}));
  ASSERT_TRUE(run_until(world, [](const World& w) { return has_caught_up(w, 4); }));
  EXPECT_EQ(world.member(4).id(), id);
  EXPECT_TRUE(has_key(world, 4, "k"));
  EXPECT_EQ(ask(world, get_of("k"), 4), "etcdserver: rpc not supported for learner");
  run_for(world, seconds(2));
  ASSERT_EQ(ask_cluster(world, rpc::MemberPromoteRequest{id}, leader_of(world)), "ok");
  run_for(world, seconds(2));
  for (std::uint32_t no = 1; no <= 4; ++no) {
    EXPECT_EQ(memory(world, no).membership.voters(), 4U) << no;
    EXPECT_EQ(memory(world, no).membership.find(id)->name, "n4") << "it has published its name";
    EXPECT_EQ(memory(world, no).membership, memory(world, 1).membership);
  }
  EXPECT_EQ(ask(world, get_of("k"), 4), "ok");
  EXPECT_TRUE(sim::event_queue_violations(world).empty());
}

// Its address is known, its id is not: what is meant for the old one it leaves alone (etcd #17078).
TEST(Members, ARemovedMemberRejoinsWithAnEmptyDiskAndANewId) {
  World world = long_connected();
  const std::uint32_t gone = leader_of(world) % 3 + 1;
  const NodeId old_id = world.member(gone).id();
  EXPECT_FALSE(world.perform(sim::Join{gone})) << "it is up";
  ASSERT_TRUE(world.perform(sim::Crash{.member = gone, .survivors = {}}));
  EXPECT_FALSE(world.perform(sim::Join{gone})) << "nobody has taken its place";
  ASSERT_EQ(ask_cluster(world, rpc::MemberRemoveRequest{old_id}, leader_of(world)), "ok");
  const NodeId id = add(world, gone, false);
  ASSERT_TRUE(world.perform(sim::Join{gone}));
  EXPECT_EQ(world.member(gone).id(), id);
  EXPECT_NE(id, old_id);
  ASSERT_TRUE(run_until(world, [&](const World& w) { return has_caught_up(w, gone); }));
  run_for(world, seconds(2));
  for (std::uint32_t no = 1; no <= 3; ++no) {
    EXPECT_EQ(memory(world, no).membership.voters(), 3U) << no;
    EXPECT_EQ(memory(world, no).raft.cluster(), memory(world, 1).raft.cluster()) << no;
  }
  EXPECT_TRUE(sim::event_queue_violations(world).empty());
}

// Its configuration does not name the leader, and entries are all that could change that. Found by seed 2361 of the
// random runs.
TEST(Members, AMemberThatMissedAJoinFollowsTheNewMemberOnceItLeads) {
  World world = long_connected();
  const std::uint32_t away = leader_of(world) % 3 + 1;
  cut_off(world, away);
  const NodeId id = add(world, 4, false);
  ASSERT_TRUE(world.perform(sim::Join{4}));
  cut_off(world, away);
  ASSERT_TRUE(run_until(world, [](const World& w) { return has_caught_up(w, 4); }));
  run_for(world, seconds(1));
  ASSERT_EQ(ask(world, rpc::MaintenanceRequest(rpc::MoveLeaderRequest{id}), leader_of(world)),
            "ok");
  ASSERT_EQ(leader_of(world), 4U);
  ASSERT_EQ(memory(world, away).membership.find(id), nullptr);

  for (std::uint32_t other = 1; other <= 4; ++other) {
    if (other == away) continue;
    ASSERT_TRUE(world.perform(sim::HealLink{member_address(away), member_address(other)}));
    ASSERT_TRUE(world.perform(sim::HealLink{member_address(other), member_address(away)}));
  }
  run_for(world, seconds(3));

  EXPECT_EQ(leader_of(world), 4U);
  EXPECT_TRUE(has_caught_up(world, away));
}

// It waits to be contacted, because no other member knows its address yet.
TEST(Members, TheClusterContactsAJoiningMemberInAnotherProcess) {
  Settings settings;
  settings.members.others_outside = true;
  World world = alone(settings);
  stay_connected(world);
  const rpc::MemberAddRequest newcomer{{"http://10.0.0.2:2380"}, true};
  ASSERT_EQ(ask_cluster(world, newcomer), "ok");
  const NodeId id = last_response<rpc::ClusterResponse, rpc::MemberAddResponse>(world).member.id;

  ASSERT_TRUE(
      run_until(world, [](const World& w) { return !w.elsewhere().outgoing.empty(); }, 10'000));

  EXPECT_EQ(world.member(1).plan().peers[world.elsewhere().outgoing.front().to.no - 1].id, id);
}

TEST(Members, AFollowerForwardsAPromotion) {
  World world = long_connected();
  const NodeId id = add(world, 4, true);
  ASSERT_TRUE(world.perform(sim::Join{4}));
  run_for(world, seconds(3));
  EXPECT_EQ(ask_cluster(world, rpc::MemberPromoteRequest{id}, leader_of(world) % 3 + 1), "ok");
}

TEST(Members, InvalidChangesAreRefusedWithEtcdsErrors) {
  World world = long_connected();
  const std::uint32_t leader = leader_of(world);
  EXPECT_EQ(ask_cluster(world, rpc::MemberAddRequest{{"nonsense"}, false}, leader),
            "etcdserver: given member URLs are invalid");
  EXPECT_EQ(ask_cluster(world, rpc::MemberAddRequest{{peer_url_of(2)}, false}, leader),
            "etcdserver: Peer URLs already exists");
  EXPECT_EQ(ask_cluster(world, rpc::MemberRemoveRequest{NodeId(99)}, leader),
            "etcdserver: member not found");
  EXPECT_EQ(ask_cluster(world, rpc::MemberPromoteRequest{world.member(1).id()}, leader),
            "etcdserver: can only promote a learner member");
  const NodeId id = add(world, 4, true);
  EXPECT_EQ(ask_cluster(world, rpc::MemberAddRequest{{peer_url_of(5)}, true}, leader),
            "etcdserver: too many learner members in cluster");
  ASSERT_TRUE(world.perform(put("k", "v")));
  EXPECT_EQ(ask_cluster(world, rpc::MemberPromoteRequest{id}, leader),
            "etcdserver: can only promote a learner member which is in sync with leader");
}

TEST(Members, TheLastMemberCannotBeRemoved) {
  World world = alone();
  EXPECT_EQ(ask_cluster(world, rpc::MemberRemoveRequest{world.member(1).id()}),
            "etcdserver: re-configuration failed due to not enough started members");
}

TEST(Members, AddingAVoterIsRefusedWhenStartedMembersWouldNotFormAQuorum) {
  World world = long_connected();
  (void)add(world, 4, false);
  EXPECT_EQ(ask_cluster(world, rpc::MemberAddRequest{{peer_url_of(5)}, false}, leader_of(world)),
            "ok");
  EXPECT_EQ(ask_cluster(world, rpc::MemberAddRequest{{peer_url_of(6)}, false}, leader_of(world)),
            "etcdserver: re-configuration failed due to not enough started members");
}

TEST(Members, ARemovedMemberStopsAndItsIdNeverComesBack) {
  World world = long_connected();
  const std::uint32_t leader = leader_of(world);
  const std::uint32_t gone = leader % 3 + 1;
  const NodeId id = world.member(gone).id();
  ASSERT_EQ(ask_cluster(world, rpc::MemberRemoveRequest{id}, leader), "ok");
  run_for(world, seconds(3));
  EXPECT_EQ(world.member(gone).status(), Status::Panicked);
  EXPECT_EQ(memory(world, leader).membership.voters(), 2U);
  EXPECT_TRUE(memory(world, leader).membership.removed().contains(id));
  EXPECT_EQ(ask_cluster(world, rpc::MemberRemoveRequest{id}, leader),
            "etcdserver: member not found");
  raftpb::ConfChange again;
  again.node_id = id;
  again.context = Blob(to_json(ChangeContext{{id, "", {"http://new:1"}, {}, false}, false}));
  EXPECT_EQ(memory(world, leader).membership.validate(again, 1).error().code, Errc::MemberNotFound);
}

// A learner never requests votes, so it reaches the others only by reopening its streams.
TEST(Members, ALearnerRemovedWhilePartitionedFindsOutLater) {
  for (const bool reopens : {false, true}) {
    sim::WorldConfig config;
    if (!reopens) config.settings.legacy.emplace();
    World world = elected(config);
    stay_connected(world);
    const NodeId id = add(world, 4, true);
    ASSERT_TRUE(world.perform(sim::Join{4}));
    ASSERT_TRUE(run_until(world, [](const World& w) { return has_caught_up(w, 4); }));
    cut_off(world, 4);
    ASSERT_EQ(ask_cluster(world, rpc::MemberRemoveRequest{id}, leader_of(world)), "ok");
    run_for(world, seconds(3));
    EXPECT_EQ(world.member(4).status(), Status::Running) << "nobody can tell it";
    for (std::uint32_t other = 1; other <= 3; ++other) {
      ASSERT_TRUE(world.perform(sim::HealLink{member_address(other), member_address(4)}));
      ASSERT_TRUE(world.perform(sim::HealLink{member_address(4), member_address(other)}));
    }
    run_for(world, seconds(3));
    EXPECT_EQ(world.member(4).status(), reopens ? Status::Panicked : Status::Running);
  }
}

TEST(Members, ARestartRecoversTheMembershipFromTheBackend) {
  World world = long_connected();
  (void)add(world, 4, true);
  run_for(world, seconds(1));
  const Membership before = memory(world, 2).membership;
  ASSERT_TRUE(world.perform(sim::Crash{.member = 2, .survivors = {}}));
  ASSERT_TRUE(world.perform(sim::Restart{2}));
  EXPECT_EQ(memory(world, 2).membership, before);
  run_for(world, seconds(1));
  EXPECT_EQ(memory(world, 2).membership, before);
  for (std::uint32_t no = 1; no <= 3; ++no) {
    EXPECT_EQ(memory(world, no).conf_state.voters.size(), 3U) << no;
    EXPECT_EQ(memory(world, no).conf_state.learners.size(), 1U) << no;
  }
}

// etcd #19557: records written by 3.5 list a voter as a learner. See the bug member_update_not_overwritten.
TEST(Members, Before36ARestartTakesLearnerStatusFromTheLog) {
  for (const bool believes : {false, true}) {
    sim::WorldConfig config;
    config.version = Version::V3_5;
    if (!believes) config.settings.legacy.emplace();
    config.bugs.assign(3, {Bug::MemberUpdateNotOverwritten});
    World world = elected(config);
    stay_connected(world);
    const NodeId id = add(world, 4, true);
    ASSERT_TRUE(world.perform(sim::Join{4}));
    ASSERT_TRUE(run_until(world, [](const World& w) { return has_caught_up(w, 4); }));
    run_for(world, seconds(2));
    ASSERT_EQ(ask_cluster(world, rpc::MemberPromoteRequest{id}, leader_of(world)), "ok");
    run_for(world, seconds(1));
    // A starting member publishes its name, so all members rewrite its record.
    ASSERT_TRUE(world.perform(sim::Crash{.member = 4, .survivors = {}}));
    ASSERT_TRUE(world.perform(sim::Restart{.member = 4, .as = {}, .bugs = {}}));
    run_for(world, seconds(2));
    ASSERT_TRUE(world.perform(sim::Crash{.member = 1, .survivors = {}}));
    ASSERT_TRUE(world.perform(sim::Restart{.member = 1, .as = Version::V3_6, .bugs = BugSet{}}));
    EXPECT_EQ(memory(world, 1).membership.is_learner(id), !believes) << "3.6 believes the rows";
  }
}

TEST(Members, MoveLeaderTransfersLeadershipAndRejectsANonLeaderOrAnUnknownTarget) {
  World world = long_connected();
  const std::uint32_t leader = leader_of(world);
  const std::uint32_t other = leader % 3 + 1;
  const auto move = [&](NodeId to, std::uint32_t via) {
    return ask(world, rpc::MaintenanceRequest(rpc::MoveLeaderRequest{to}), via);
  };
  EXPECT_EQ(move(world.member(leader).id(), other), "etcdserver: not leader");
  EXPECT_EQ(move(NodeId(0x1234), leader), "etcdserver: bad leader transferee");
  EXPECT_EQ(move(world.member(other).id(), leader), "ok");
  EXPECT_EQ(leader_of(world), other);
}

// A cluster of this release whose follower `down` has been dead for a second.
World with_one_down(Version version, std::uint32_t members, std::uint32_t& down) {
  sim::WorldConfig config;
  config.members = members;
  config.version = version;
  World world = elected(config);
  stay_connected(world);
  down = leader_of(world) % members + 1;
  (void)world.perform(sim::Crash{.member = down, .survivors = {}});
  run_for(world, seconds(1));
  return world;
}

TEST(Members, OnlyBefore35MemberAddNeedsEveryVoterConnected) {
  std::uint32_t down = 0;
  World old = with_one_down(Version::V3_4, 5, down);
  EXPECT_EQ(ask_cluster(old, rpc::MemberAddRequest{{peer_url_of(6)}, false}, leader_of(old)),
            "etcdserver: unhealthy cluster");
  World later = with_one_down(Version::V3_6, 5, down);
  EXPECT_EQ(ask_cluster(later, rpc::MemberAddRequest{{peer_url_of(6)}, false}, leader_of(later)),
            "ok");
}

// A follower gets no messages from the other followers, but it sees that the joining member has never started.
TEST(Members, Before35AFollowerRefusesMemberAddWhileAnAddedMemberHasNotStarted) {
  sim::WorldConfig config;
  config.version = Version::V3_4;
  World world = elected(config);
  stay_connected(world);
  const std::uint32_t follower = leader_of(world) % 3 + 1;
  EXPECT_EQ(ask_cluster(world, rpc::MemberAddRequest{{peer_url_of(4)}, false}, follower), "ok");
  EXPECT_EQ(ask_cluster(world, rpc::MemberAddRequest{{peer_url_of(5)}, false}, follower),
            "etcdserver: unhealthy cluster");
}

TEST(Members, Only34ClearsTheLearnerFlagOnMemberUpdate) {
  for (const Version version : {Version::V3_4, Version::V3_6}) {
    sim::WorldConfig config;
    config.version = version;
    World world = elected(config);
    stay_connected(world);
    const NodeId id = add(world, 4, true);
    const std::uint32_t leader = leader_of(world);
    ASSERT_EQ(ask_cluster(world, rpc::MemberUpdateRequest{id, {peer_url_of(5)}}, leader), "ok");
    const auto& members = memory(world, leader).membership;
    EXPECT_EQ(members.find(id)->peer_urls, std::vector{peer_url_of(5)});
    EXPECT_EQ(members.is_learner(id), version == Version::V3_6);
    EXPECT_EQ(ask_cluster(world, rpc::MemberPromoteRequest{id}, leader),
              "etcdserver: can only promote a learner member which is in sync with leader");
  }
}

TEST(Members, AnUpdateThroughALaggingMemberKeepsTheLearnerFlag) {
  World world = long_connected();
  const std::uint32_t leader = leader_of(world);
  const std::uint32_t follower = leader % 3 + 1;
  hold(world, lane(follower, LaneKind::Apply));
  const NodeId id = add(world, 4, true);
  client::BeginCall update;
  update.via = follower;
  update.request = rpc::ClusterRequest(rpc::MemberUpdateRequest{id, {peer_url_of(5)}});
  ASSERT_TRUE(world.perform(sim::Submit{2, update}));
  run_for(world, seconds(1));
  EXPECT_EQ(memory(world, leader).membership.find(id)->peer_urls, std::vector{peer_url_of(5)});
  EXPECT_TRUE(memory(world, leader).membership.is_learner(id));
}

TEST(Members, AMemberStaysConnectedWhenItsUrlChanges) {
  World world = long_connected();
  const std::uint32_t leader = leader_of(world);
  for (std::uint32_t no = 1; no <= 3; ++no) {
    const rpc::MemberUpdateRequest away{world.member(no).id(), {text("http://elsewhere:{}", no)}};
    ASSERT_EQ(ask_cluster(world, away, leader), "ok");
  }
  run_for(world, seconds(5));
  EXPECT_EQ(leader_of(world), leader);
  EXPECT_TRUE(world.perform(put("k", "v")));
  for (std::uint32_t no = 1; no <= 3; ++no) EXPECT_EQ(ask(world, get_of("k"), no), "ok");
}

TEST(Members, MemberAddTrimsAndSortsPeerUrls) {
  World world = long_connected();
  const rpc::MemberAddRequest request{{" http://b:2", "http://a:1 "}, true};
  ASSERT_EQ(ask_cluster(world, request, leader_of(world)), "ok");
  const auto added = last_response<rpc::ClusterResponse, rpc::MemberAddResponse>(world).member;
  EXPECT_EQ(added.peer_urls, (std::vector<std::string>{"http://a:1", "http://b:2"}));
}

TEST(Members, WithOneOfThreeDownOnlyThatMemberCanBeRemoved) {
  std::uint32_t down = 0;
  World world = with_one_down(Version::V3_6, 3, down);
  const std::uint32_t leader = leader_of(world);
  const NodeId alive = world.member(6 - leader - down).id();
  EXPECT_EQ(ask_cluster(world, rpc::MemberRemoveRequest{alive}, leader),
            "etcdserver: unhealthy cluster");
  EXPECT_EQ(ask_cluster(world, rpc::MemberRemoveRequest{world.member(down).id()}, leader), "ok");
}

TEST(Members, WithOneOfFourDownALiveMemberCanBeRemoved) {
  std::uint32_t down = 0;
  World world = with_one_down(Version::V3_6, 4, down);
  const std::uint32_t leader = leader_of(world);
  std::uint32_t other = 1;
  while (other == leader || other == down) ++other;
  EXPECT_EQ(ask_cluster(world, rpc::MemberRemoveRequest{world.member(other).id()}, leader), "ok");
}

}  // namespace
}  // namespace orrery::server
