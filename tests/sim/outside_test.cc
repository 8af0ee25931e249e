// Tests members in separate worlds that exchange messages, and replaying each from its record.
#include <algorithm>
#include <vector>

#include <gtest/gtest.h>

#include "datadir/dump.h"
#include "proto/codec.h"
#include "proto/raftpb.h"
#include "sim/timeline.h"
#include "sim/world.h"
#include "tests/sim/cluster.h"

namespace orrery::sim {
namespace {

using testing::kPlaces;
using testing::process_with;

// A process with one member of three.
class Process {
 public:
  explicit Process(std::size_t at) : world_(process_with(at)) { actions_.reserve(10'000); }

  void perform(const Action& action) {
    ASSERT_TRUE(world_.perform(action)) << to_text(action);
    actions_.push_back(action);
  }

  const World& world() const { return world_; }
  const std::vector<Action>& actions() const { return actions_; }
  NodeId id() const { return world_.member(1).id(); }
  const server::VolatileState& running() const { return world_.member(1).running(); }

 private:
  World world_;
  std::vector<Action> actions_;
};

void hand_over(const Process& from, std::vector<Process>& all) {
  const std::vector<server::Packet> packets = from.world().elsewhere().outgoing;
  for (const server::Packet& packet : packets) {
    const NodeId to = from.world().member(1).plan().peers[packet.to.no - 1].id;
    const auto other = std::ranges::find(all, to, &Process::id);
    ASSERT_NE(other, all.end());
    other->perform(Arrive{.sender = from.id(),
                          .member = 1,
                          .channel = packet.channel,
                          .payload = CopyOnWrite<server::Payload>(packet.payload)});
  }
}

// Whatever is due first, in whichever world.
void run_all_until(std::vector<Process>& all, Nanos end) {
  for (;;) {
    const auto first = std::ranges::min_element(
        all, {}, [](const Process& one) { return one.world().next_due().value(); });
    if (*first->world().next_due() > end) return;
    first->perform(*first->world().next());
    hand_over(*first, all);
  }
}

std::vector<Process> three() {
  std::vector<Process> out;
  out.reserve(kPlaces.size());
  for (std::size_t at = 0; at < kPlaces.size(); ++at) out.emplace_back(at);
  return out;
}

TEST(RemoteMembers, ThreeSimulationsWithOneMemberEachFormOneCluster) {
  std::vector<Process> all = three();

  run_all_until(all, seconds(10));

  for (const Process& one : all) {
    EXPECT_EQ(one.running().seen_leader, all[0].running().seen_leader);
    EXPECT_NE(one.running().seen_leader, NodeId(0));
    EXPECT_EQ(one.running().membership.version(), "3.6.0");
    for (const auto& [id, member] : one.running().membership.members()) {
      EXPECT_EQ(member.client_urls.size(), 1U) << "each has said where clients find it";
    }
  }
  EXPECT_EQ(all[0].running().membership, all[1].running().membership);
}

TEST(RemoteMembers, EachProcessReplaysFromItsOwnRecording) {
  std::vector<Process> all = three();
  run_all_until(all, seconds(5));

  for (std::size_t at = 0; at < all.size(); ++at) {
    World again(process_with(at));
    for (const Action& action : all[at].actions()) {
      const auto read = parse_action(to_text(action));
      ASSERT_TRUE(read) << to_text(action) << ": " << read.error().detail;
      ASSERT_EQ(*read, action) << to_text(action);
      ASSERT_TRUE(again.perform(*read));
    }
    EXPECT_EQ(again.digest(), all[at].world().digest());
  }
}

// Returns the response of member `at` to a request to remove the member `id`.
std::string removal(std::vector<Process>& all, std::size_t at, NodeId id) {
  client::BeginCall call;
  call.line = "remove";
  call.via = 1;
  call.request = rpc::ClusterRequest(rpc::MemberRemoveRequest{id});
  all[at].perform(Submit{1, call});
  run_all_until(all, Nanos(all[at].world().now()) + millis(500).value());
  const auto& answer = (*(*all[at].world().clients().find(1))->calls().last()).second.answer;
  if (!answer) return "nothing yet";
  return answer->error ? answer->error->detail : "ok";
}

TEST(RemoteMembers, AFollowerRejectsAMemberRemovalAsUnhealthyUntilPeersAreConnectedLongEnough) {
  std::vector<Process> all = three();
  run_all_until(all, seconds(10));
  const NodeId leader = all[0].running().seen_leader;
  const std::size_t via = all[0].id() == leader ? 1 : 0;
  const std::size_t other = all[2].id() == leader ? 1 : 2;
  const Action made = Arrive{.sender = all[other].id(),
                             .member = 1,
                             .channel = server::Channel::General,
                             .payload = CopyOnWrite<server::Payload>(server::ConnectionMade{})};
  all[via].perform(made);
  run_all_until(all, seconds(12));

  EXPECT_EQ(removal(all, via, all[other].id()), "etcdserver: unhealthy cluster");

  run_all_until(all, seconds(16));
  EXPECT_EQ(removal(all, via, all[other].id()), "ok");
}

TEST(RemoteMembers, EveryArrivalRoundTripsThroughText) {
  raftpb::Message snap;
  snap.type = raftpb::MessageType::Snap;
  const auto post = [&] {
    return CopyOnWrite<server::SnapshotPost>(
        {.transfer = 3, .message = snap, .db = datadir::blocks_of(Bytes(8'192, 'x'))});
  };
  server::CallAnswer version{.call = 5, .error = {}, .response = {}};
  rpc::StatusResponse status;
  status.version = "3.4.23";
  version.response = rpc::MaintenanceResponse(status);
  const std::vector<server::Payload> payloads{
      snap,
      server::ConnectionReset{},
      server::ConnectionMade{},
      server::RemovedNotice{NodeId(0xab)},
      server::SnapshotReply{.transfer = 9, .ok = true},
      post(),
      server::CallRequest{
          .call = 4, .request = rpc::MaintenanceRequest(rpc::StatusRequest{}), .token = {}},
      server::CallRequest{.call = 4,
                          .request = rpc::LeaseRequest(rpc::LeaseKeepAliveRequest{LeaseId(7)}),
                          .token = {}},
      version,
      server::CallAnswer{.call = 6, .error = fail(Errc::NotLeader).error(), .response = {}}};
  for (const server::Payload& payload : payloads) {
    const Action action = Arrive{.sender = NodeId(0x8211f1d0f64f3269),
                                 .member = 1,
                                 .channel = server::Channel::Calls,
                                 .payload = CopyOnWrite<server::Payload>(payload)};
    const auto read = parse_action(to_text(action));
    ASSERT_TRUE(read) << to_text(action) << ": " << read.error().detail;
    EXPECT_EQ(*read, action) << to_text(action);
  }
  for (const char* line : {"arrive", "arrive n1 zz append lost", "arrive n1 1 append what",
                           "arrive n1 1 append message ???", "arrive n1 1 calls ask 1 /no.Such/M -",
                           "arrive n1 1 calls answer 1 hash"}) {
    EXPECT_FALSE(parse_action(line)) << line;
  }
}

TEST(RemoteMembers, AWorldWithoutRemoteMembersRefusesArrivals) {
  World world;
  EXPECT_FALSE(world.perform(Arrive{.sender = NodeId(1), .payload = {}}));
}

}  // namespace
}  // namespace orrery::sim
