// Tests the calls that a client relays for external callers, and their responses.
#include "sim/client/external_clients.h"

#include <gtest/gtest.h>

#include "tests/sim/client/client_fixture.h"

namespace orrery::client {
namespace {

using sim::testing::get;
using sim::testing::watch;

sim::Submit ask(CallId call_id, std::uint32_t via = 1) {
  return {1, ExternalClientCommand(
                 ExternalClientRequest{.ticket = call_id, .via = via, .request = {}, .token = {}})};
}

sim::Submit open_stream(CallId call_id, std::uint32_t via = 1) {
  return {1, ExternalClientCommand(
                 ExternalClientWatch{.ticket = call_id, .via = via, .request = {}, .token = {}})};
}

// The client has a call and a stream of its own with the same numbers as the external ones.
TEST(ExternalClients, TheirResponsesDoNotReachSimulatedCallsWithTheSameNumber) {
  ClientFixture fixture;
  fixture.submit(get("a"));
  fixture.submit(watch("a", 0, "w1"));
  fixture.submit(ask(1));
  fixture.submit(open_stream(1));
  rpc::WatchResponse created;
  created.created = true;

  fixture.from_member(1, server::SnapshotChunk{.call = 1, .response = {}});
  fixture.from_member(1, server::CallAnswer{.call = 1, .error = {}, .response = {}});
  fixture.from_member(1, server::WatchAnswer{.stream = 1, .response = created});

  EXPECT_TRUE(fixture.call().chunks.empty());
  EXPECT_EQ(fixture.word(), "waiting");
  EXPECT_EQ(fixture.client.find_watch("w1")->state, Watch::State::Opening);
  EXPECT_EQ(fixture.client.external_clients().streams().find(1)->responses, 1U);
  EXPECT_EQ(fixture.client.take_pending_work().responses.size(), 3U);
}

TEST(ExternalClients, AWaitingCallFailsWhenItsMemberStops) {
  ClientFixture fixture;
  fixture.submit(ask(1));
  fixture.submit(open_stream(2));
  fixture.submit(ask(3, 2));

  fixture.from_member(1, server::ConnectionReset{});

  const std::vector<ExternalClientResponse> responses =
      fixture.client.take_pending_work().responses;
  ASSERT_EQ(responses.size(), 2U);
  for (const ExternalClientResponse& one : responses) {
    EXPECT_NE(one.ticket, 3U) << "it waits for another member";
    EXPECT_TRUE(one.is_last);
    ASSERT_TRUE(one.error);
    EXPECT_EQ(one.error->code, Errc::Stopped);
  }
  EXPECT_EQ(fixture.client.external_clients().calls().size(), 1U);
  EXPECT_TRUE(fixture.client.external_clients().streams().empty());
}

TEST(ExternalClients, InAJoinedRunTheyUseTheMembersSharedNumber) {
  ClientFixture fixture;
  fixture.submit(ask(1));
  fixture.submit(open_stream(2));

  fixture.client.stand_at(3);

  EXPECT_EQ(fixture.client.external_clients().calls().find(1)->via, 3U);
  EXPECT_EQ(fixture.client.external_clients().streams().find(2)->via, 3U);
}

// The bytes are those of protobuf: field 2 (cancel_request) with field 1 (watch_id) = 7.
TEST(ExternalClients, AWatchRoundTripsThroughTextWithItsToken) {
  const ExternalClientWatch watch{
      .ticket = 18, .via = 1, .request = rpc::WatchCancelRequest{.watch_id = 7}, .token = "abc.12"};

  const auto with_token = parse_external_client("guest 18 n1 watch EgIIBw== abc.12");
  const auto without = parse_external_client("guest 18 n1 watch EgIIBw==");

  ASSERT_TRUE(with_token && without);
  EXPECT_EQ(*with_token, ExternalClientCommand(watch));
  EXPECT_EQ(get<ExternalClientWatch>(*without).token, "");
  EXPECT_EQ(to_text(ExternalClientCommand(watch)), "guest 18 n1 watch EgIIBw== abc.12");
}

}  // namespace
}  // namespace orrery::client
