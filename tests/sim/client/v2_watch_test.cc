// Tests that a v2 client polls again after each response, and rereads everything when the ring buffer has dropped its
// events.
#include <gtest/gtest.h>

#include "sim/client/client.h"

namespace orrery::client {
namespace {

using server::Packet;
using v2watch::V2Verb;
using v2watch::V2WatchRequest;
using v2watch::V2WatchResponse;

class PollFixture {
 public:
  Client client{1, 3};

  PollFixture() { submit(BeginPoll{.line = "poll a", .via = 1, .name = "p1", .key = Blob("a")}); }

  void submit(const ClientCommand& command) {
    take([&](server::Effects& effects) { client.submit(effects, command); });
  }

  void from(std::uint32_t member, const server::Payload& payload) {
    const Packet packet{server::member_address(member), server::client_address(1),
                        server::Channel::Calls, payload};
    take([&](server::Effects& effects) { client.receive(effects, packet); });
  }

  const V2WatchRequest& last_request() const { return get<V2WatchRequest>(sent_.back().payload); }

  std::uint32_t target_member() const { return sent_.back().to.no; }

  const Poll& poll() const { return *client.find_poll("p1"); }

  std::size_t sent() const { return sent_.size(); }

 private:
  template <class Act>
  void take(Act&& act) {
    server::Effects effects(Nanos(1'000), 1, settings_, nullptr);
    act(effects);
    for (Packet& packet : effects.outbox()) sent_.push_back(std::move(packet));
  }

  server::Settings settings_;
  std::vector<Packet> sent_;
};

V2WatchResponse event(std::int64_t index) {
  V2WatchResponse out{.poll = 1, .etcd_index = index, .event = {}, .cleared = {}, .nodes = {}};
  out.event = v2watch::OldEvent{
      .deleted = false, .key = Blob("a"), .value = Blob("v"), .index = index, .created_index = 2};
  return out;
}

TEST(V2Client, TheNextPollWaitsAtTheIndexAfterTheLastEvent) {
  PollFixture fixture;
  EXPECT_EQ(fixture.last_request().index, 0);
  EXPECT_EQ(fixture.last_request().key.view(), "a");

  fixture.from(1, event(7));

  EXPECT_EQ(fixture.last_request().index, 8);
  EXPECT_EQ(fixture.last_request().verb, V2Verb::Wait);
  EXPECT_EQ(fixture.poll().events, 1U);
}

TEST(V2Client, RereadsTheCurrentStateWhenItsIndexIsClearedFromTheEventHistory) {
  PollFixture fixture;
  V2WatchResponse cleared{.poll = 1, .etcd_index = 1'010, .event = {}, .cleared = {}, .nodes = {}};
  cleared.cleared = v2watch::Cleared{.asked = 8, .start = 11};

  fixture.from(1, cleared);
  EXPECT_EQ(fixture.last_request().verb, V2Verb::Read);
  EXPECT_EQ(fixture.poll().lost, 3U);
  fixture.from(
      1, V2WatchResponse{.poll = 1, .etcd_index = 1'010, .event = {}, .cleared = {}, .nodes = {}});

  EXPECT_EQ(fixture.last_request().verb, V2Verb::Wait);
  EXPECT_EQ(fixture.last_request().index, 1'011);
}

TEST(V2Client, TriesEveryEndpointAndThenGivesUp) {
  PollFixture fixture;
  fixture.from(1, server::ConnectionReset{});
  EXPECT_EQ(fixture.target_member(), 2U);
  fixture.from(2, server::ConnectionReset{.refused = true});
  EXPECT_EQ(fixture.target_member(), 3U);
  fixture.from(3, server::ConnectionReset{.refused = true});

  EXPECT_EQ(fixture.poll().state, Poll::State::Broken);
  EXPECT_EQ(fixture.client.old_traffic().connections, 0U);
  EXPECT_EQ(fixture.client.old_traffic().opened, 3U);
}

TEST(V2Client, ALateResponseFromAnAbandonedMemberIsIgnored) {
  PollFixture fixture;
  fixture.from(1, server::ConnectionReset{});
  const std::size_t sent = fixture.sent();

  fixture.from(1, event(7));

  EXPECT_EQ(fixture.sent(), sent);
  EXPECT_EQ(fixture.poll().events, 0U);
}

}  // namespace
}  // namespace orrery::client
