// Tests replacing a member's disk, and the identity and cluster that it has afterward.
#include <algorithm>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "datadir/disk_archive.h"
#include "tests/sim/cluster.h"

namespace orrery::sim {
namespace {

using namespace testing;
using Peer = server::ClusterPlan::Peer;

WorldConfig cluster_at(std::uint32_t members, std::vector<server::PeerPlace> places) {
  WorldConfig config;
  config.members = members;
  config.places = std::move(places);
  return config;
}

// One in which a key was written, and in which each member has told the log its name and where clients find it, as
// members do that are processes of their own.
World used(WorldConfig config) {
  config.settings.members.others_outside = true;
  World world = elected(config);
  EXPECT_TRUE(world.perform(put("a", "1")));
  EXPECT_TRUE(run_until(world, [](const World& w) {
    const auto& known = w.member(1).running().membership.members();
    return answered(w) && caught_up(w) && std::ranges::all_of(known, [](const auto& one) {
             return !one.second.client_urls.empty();
           });
  }));
  return world;
}

Install disk_of(const World& world, std::uint32_t no) {
  return {.member = no, .archive = datadir::Archive(world.member(no).disk())};
}

const Peer& self(const World& world) {
  return world.member(1).plan().peers.front();
}

TEST(Install, ASingleMemberTakesItsIdentityFromTheDirectory) {
  const World old = used(cluster_at(1, {kPlaces[1]}));
  World world(cluster_at(1, {}));

  ASSERT_TRUE(world.perform(disk_of(old, 1)));

  EXPECT_EQ(self(world),
            (Peer{old.member(1).id(), "b", kPlaces[1].peer_url, kPlaces[1].client_url}));
  EXPECT_EQ(world.member(1).plan().cluster_id, old.member(1).plan().cluster_id);
  ASSERT_TRUE(world.perform(Restart{.member = 1}));
  ASSERT_TRUE(run_until(world, [](const World& w) { return leader_of(w) == 1 && caught_up(w); }));
  EXPECT_EQ(world.member(1).running().store.current_revision(), 2);
}

TEST(Install, UsesTheConfiguredNameAndClientUrl) {
  const World old = used(cluster_at(1, {kPlaces[1]}));
  World world(cluster_at(1, {{.name = "z", .peer_url = {}, .client_url = "http://10.0.0.9:2379"}}));

  ASSERT_TRUE(world.perform(disk_of(old, 1)));

  EXPECT_EQ(self(world),
            (Peer{old.member(1).id(), "z", kPlaces[1].peer_url, "http://10.0.0.9:2379"}));
}

TEST(Install, MembersAreMatchedByTheirConfiguredUrls) {
  WorldConfig another = cluster_at(3, kPlaces);
  another.token = "another";
  const World old = used(another);
  World world(cluster_at(3, kPlaces));
  ASSERT_NE(world.member(1).id(), old.member(1).id());

  for (std::uint32_t no = 1; no <= 3; ++no) ASSERT_TRUE(world.perform(disk_of(old, no)));

  for (std::uint32_t no = 1; no <= 3; ++no) {
    EXPECT_EQ(world.member(no).plan().peers, old.member(no).plan().peers);
    EXPECT_EQ(world.member(no).plan().cluster_id, old.member(no).plan().cluster_id);
    ASSERT_TRUE(world.perform(Restart{.member = no}));
  }
  ASSERT_TRUE(run_until(world, [](const World& w) { return leader_of(w) != 0 && caught_up(w); }));
  EXPECT_EQ(world.member(3).running().store.current_revision(), 2);
}

TEST(Install, AMemberWithRemotePeersTakesItsPeersAndClusterIdFromTheDirectory) {
  const World old = used(cluster_at(3, kPlaces));
  const server::ClusterPlan& plan = old.member(1).plan();
  WorldConfig config = cluster_at(1, {});
  config.settings.members.others_outside = true;
  World world(config);
  config.places = {{.name = {}, .peer_url = {}, .client_url = "http://10.0.0.9:2379"}};
  World configured(config);

  ASSERT_TRUE(world.perform(disk_of(old, 1)));
  ASSERT_TRUE(configured.perform(disk_of(old, 1)));

  EXPECT_EQ(self(world), plan.peers.front());
  EXPECT_EQ(world.member(1).plan().peers.size(), 3U);
  EXPECT_EQ(world.member(1).plan().cluster_id, plan.cluster_id);
  EXPECT_EQ(self(configured),
            (Peer{plan.peers[0].id, "a", kPlaces[0].peer_url, "http://10.0.0.9:2379"}));
}

TEST(Install, ReplacingAMembersDiskBreaksItsClientsWatchConnections) {
  World world = elected();
  ASSERT_TRUE(world.perform(watch("a", 0, "w1", 1, 1)));
  const auto is = [](client::Watch::State state) {
    return [=](const World& w) { return (*w.clients().find(1))->find_watch("w1")->state == state; };
  };
  ASSERT_TRUE(run_until(world, is(client::Watch::State::Open)));

  ASSERT_TRUE(world.perform(disk_of(world, 1)));

  EXPECT_TRUE(run_until(world, is(client::Watch::State::Resuming)));
}

}  // namespace
}  // namespace orrery::sim
