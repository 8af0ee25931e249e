// Tests calls with streamed responses, and calls that end without a response.
#include <utility>

#include <gtest/gtest.h>

#include "tests/sim/client/client_fixture.h"

namespace orrery::client {
namespace {

using server::CallAnswer;
using sim::testing::get;

sim::Submit ask_each(std::vector<std::uint32_t> among) {
  sim::Submit all = get("health");
  auto& call = get<BeginCall>(all.command);
  call.endpoints = std::move(among);
  call.each = true;
  return all;
}

TEST(Calls, EachEndpointIsQueriedAndTimedSeparately) {
  ClientFixture fixture;
  fixture.submit(ask_each({3, 1}));
  EXPECT_EQ(fixture.last_target(), 3U);

  fixture.now = fixture.now + 500;
  fixture.from_member(3, CallAnswer{.call = 1, .error = {}, .response = rpc::RangeResponse{}});
  EXPECT_EQ(fixture.last_target(), 1U);
  fixture.now = fixture.now + 20;
  fixture.from_member(1, server::ConnectionReset{.refused = true});

  const std::vector<CallPart>& parts = fixture.call().parts;
  ASSERT_EQ(parts.size(), 2U);
  EXPECT_FALSE(parts[0].answer.error);
  EXPECT_EQ(parts[0].took, Nanos(500));
  EXPECT_EQ(parts[1].answer.error->detail, "context deadline exceeded");
  EXPECT_EQ(parts[1].took, Nanos(20)) << "since it was asked itself";
}

TEST(Calls, EachEndpointTimesOutAtADeadlineOfItsOwn) {
  ClientFixture fixture;
  fixture.submit(ask_each({3, 1, 2}));

  for (const std::uint32_t endpoint : {3U, 1U, 2U}) {
    ASSERT_EQ(fixture.word(), "waiting");
    EXPECT_EQ(fixture.last_target(), endpoint);
    EXPECT_GT(fixture.call().deadline, fixture.now);
    fixture.now = fixture.call().deadline;
    fixture.time_out(1);
  }

  EXPECT_EQ(fixture.word(), "context deadline exceeded");
  ASSERT_EQ(fixture.call().parts.size(), 3U);
  for (std::size_t i = 0; i < 3; ++i) {
    EXPECT_EQ(fixture.call().parts[i].via, fixture.call().endpoints[i]);
    EXPECT_EQ(fixture.call().parts[i].answer.error->detail, "context deadline exceeded");
  }
}

rpc::SnapshotResponse piece(std::string_view bytes) {
  rpc::SnapshotResponse out;
  out.blob = Blob(bytes);
  return out;
}

TEST(Calls, ASnapshotIsAssembledFromItsChunksInOrder) {
  ClientFixture fixture;
  fixture.submit({1, BeginCall{.line = "snapshot save f",
                               .request = rpc::MaintenanceRequest(rpc::SnapshotRequest{})}});

  fixture.from_member(1, server::SnapshotChunk{.call = 1, .response = piece("one ")});
  fixture.from_member(1, server::SnapshotChunk{.call = 1, .response = piece("two ")});
  fixture.from_member(
      1,
      CallAnswer{.call = 1, .error = {}, .response = rpc::MaintenanceResponse(piece("checksum"))});

  const auto& answer = get<rpc::MaintenanceResponse>(fixture.call().answer->response);
  EXPECT_EQ(get<rpc::SnapshotResponse>(answer).blob.view(), "one two checksum");
}

TEST(Calls, ATimedOutCallIsNotRetried) {
  ClientFixture fixture;
  fixture.submit(get("a"));
  CallAnswer no_leader{.call = 1, .error = fail(Errc::NoLeader).error(), .response = {}};
  fixture.from_member(1, no_leader);
  fixture.from_member(2, no_leader);
  ASSERT_FALSE(fixture.client.timers().empty()) << "it pauses before the next round";

  fixture.time_out(1);

  EXPECT_TRUE(fixture.client.timers().empty());
}

}  // namespace
}  // namespace orrery::client
