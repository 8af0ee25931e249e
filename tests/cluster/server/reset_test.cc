// Tests what happens to a client's calls and streams when it disconnects.
#include <string>
#include <string_view>
#include <utility>

#include <gtest/gtest.h>

#include "tests/cluster/server/services.h"

namespace orrery::server {
namespace {

using namespace testing;

constexpr std::uint32_t kExternalClient = 2;  // the client whose calls and streams are left

sim::Submit external_client(client::ExternalClientCommand command) {
  return {kExternalClient, client::ClientCommand(std::move(command))};
}

sim::Submit watches(client::CallId call_id, std::string_view key) {
  rpc::WatchCreateRequest create;
  create.key = Blob(key);
  return external_client(
      client::ExternalClientWatch{.ticket = call_id, .via = 1, .request = create, .token = {}});
}

sim::Submit leaves(client::CallId call_id) {
  return external_client(client::ExternalClientEnd{.ticket = call_id});
}

bool has_watchers(const World& world, std::size_t count) {
  return memory(world, 1).watches.watchers().size() == count;
}

TEST(ConnectionResets, ADefragmentationReleasesTheBatchTxAfterItsClientDisconnects) {
  World world = alone();
  const rpc::Request defragment = rpc::MaintenanceRequest(rpc::DefragmentRequest{});
  const client::ExternalClientRequest ask_for_it{
      .ticket = 1, .via = 1, .request = defragment, .token = {}};
  ASSERT_TRUE(world.perform(external_client(ask_for_it)));
  ASSERT_TRUE(run_until(
      world, [](const World& w) { return memory(w, 1).batch_tx.owner == LaneKind::Handler; }));

  ASSERT_TRUE(world.perform(leaves(1)));
  ASSERT_TRUE(run_until(world, [](const World& w) { return memory(w, 1).handlers.empty(); }));

  EXPECT_TRUE(memory(world, 1).batch_tx.free()) << "or nobody could write any more";
}

TEST(ConnectionResets, ClosingAStreamRemovesItsWatchersAndTheLastOneItsConnection) {
  World world = alone();
  ASSERT_TRUE(world.perform(watches(1, "a")));
  ASSERT_TRUE(world.perform(watches(2, "b")));
  ASSERT_TRUE(run_until(world, [](const World& w) { return has_watchers(w, 2); }));

  ASSERT_TRUE(world.perform(leaves(1)));
  ASSERT_TRUE(run_until(world, [](const World& w) { return memory(w, 1).streams.size() == 1; }));
  EXPECT_TRUE(has_watchers(world, 1));
  EXPECT_EQ(memory(world, 1).connections.find(kExternalClient)->streams().size(), 1U);

  ASSERT_TRUE(world.perform(leaves(2)));
  ASSERT_TRUE(run_until(world, [](const World& w) { return memory(w, 1).streams.empty(); }));
  EXPECT_TRUE(memory(world, 1).connections.empty());
}

TEST(ConnectionResets, ClosingAStreamWithQueuedFramesKeepsTheEventQueueConsistent) {
  World world = alone();
  ASSERT_TRUE(world.perform(watches(1, "a")));
  ASSERT_TRUE(run_until(world, [](const World& w) { return has_watchers(w, 1); }));
  hold(world, lane(1, LaneKind::Transport, kExternalClient));
  ASSERT_TRUE(world.perform(put("a", std::string(20'000, 'v'))));  // more than a frame
  ASSERT_TRUE(run_until(world, [](const World& w) {
    return memory(w, 1).connections.find(kExternalClient)->has_frame();
  }));

  ASSERT_TRUE(world.perform(leaves(1)));
  ASSERT_TRUE(run_until(world, [](const World& w) { return memory(w, 1).streams.empty(); }));

  EXPECT_TRUE(event_queue_violations(world).empty());
}

}  // namespace
}  // namespace orrery::server
