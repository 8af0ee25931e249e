// Tests a client's connections against gRPC's timing: the backoff between dials, the handshake and the pings.
#include <vector>

#include <gtest/gtest.h>

#include "tests/sim/client/client_fixture.h"
#include "tests/sim/cluster.h"

namespace orrery::client {
namespace {

constexpr TimerId kCallTimer{TimerId::Kind::Call, 1};
constexpr TimerId kWatchTimer{TimerId::Kind::Watch, 1};
constexpr TimerId kPingTimer{TimerId::Kind::Ping, 1};

sim::Submit put_among(std::vector<std::uint32_t> endpoints) {
  sim::Submit one = sim::testing::put("a", "1");
  get<BeginCall>(one.command).endpoints = std::move(endpoints);
  return one;
}

ClientFixture watching_two_members() {
  ClientFixture fixture;
  sim::Submit one = sim::testing::watch("a", 0, "w1");
  get<BeginWatch>(one.command).endpoints = {1, 2};
  fixture.submit(one);
  rpc::WatchResponse created;
  created.created = true;
  fixture.from_member(1, server::WatchAnswer{.stream = 1, .response = created});
  return fixture;
}

TEST(Connection, EachRefusedDialWaitsLongerThanTheLast) {
  ClientFixture fixture;
  fixture.submit(sim::testing::watch("a", 0, "w1", 1, 1));
  const Nanos crash = fixture.now;
  fixture.set_reach(1, MemberReach::Refusing);
  fixture.from_member(1, server::ConnectionReset{});

  std::vector<std::int64_t> dials;
  while (dials.size() < 5) {
    fixture.wake(kWatchTimer);
    dials.push_back((fixture.now - crash) / millis(1).value());
  }

  EXPECT_EQ(dials, (std::vector<std::int64_t>{1'000, 2'600, 5'160, 9'256, 15'809}));
}

TEST(Connection, ItIsDialedWhileNothingWaitsForIt) {
  ClientFixture fixture = watching_two_members();
  const Nanos crash = fixture.now;
  fixture.set_reach(2, MemberReach::Refusing);
  fixture.from_member(2, server::ConnectionReset{});
  fixture.now += seconds(10).value();
  fixture.set_reach(2, MemberReach::Serving);

  fixture.set_reach(1, MemberReach::Refusing);
  fixture.from_member(1, server::ConnectionReset{});
  while (fixture.client.timers().contains(kWatchTimer)) fixture.wake(kWatchTimer);

  EXPECT_EQ(fixture.last_target(), 2U);
  EXPECT_EQ((fixture.now - crash) / millis(1).value(), 15'809);
}

TEST(Connection, TheResetOfAnEarlierConnectionDoesNotFailANewWrite) {
  ClientFixture fixture;
  fixture.set_reach(1, MemberReach::Refusing);
  fixture.submit(put_among({1, 2}));

  fixture.from_member(1, server::ConnectionReset{});

  EXPECT_EQ(fixture.last_target(), 2U);
  ASSERT_EQ(fixture.client.decisions().size(), 1U);
  const ClientDecision& decision = fixture.client.decisions().back();
  EXPECT_EQ(to_text(decision), "moves its request to n2");
  EXPECT_EQ(to_text(decision.reason), "n1 refused the connection");
}

TEST(Connection, AWriteThatWaitedAtAStalledMemberIsRepeatedOnlyIfTheMemberNeverServed) {
  for (const bool has_served : {false, true}) {
    ClientFixture fixture;
    fixture.set_reach(1, MemberReach::Stalled);
    fixture.submit(sim::testing::put("a", "1"));
    if (has_served) fixture.set_reach(1, MemberReach::Serving);

    fixture.set_reach(1, MemberReach::Refusing);
    fixture.from_member(1, server::ConnectionReset{});

    EXPECT_EQ(fixture.word(), has_served ? "transport is closing" : "waiting");
    EXPECT_EQ(fixture.sent().size(), has_served ? 1U : 2U);
  }
}

TEST(Connection, NothingIsSentBeforeAHandshakeCompletes) {
  ClientFixture fixture;
  fixture.set_reach(1, MemberReach::Stalled);
  fixture.set_reach(2, MemberReach::Unreachable);
  fixture.submit(put_among({1, 2}));
  EXPECT_TRUE(fixture.sent().empty());
  EXPECT_TRUE(fixture.client.timers().empty());

  fixture.set_reach(2, MemberReach::Serving);
  fixture.wake(kCallTimer);

  EXPECT_EQ(fixture.last_target(), 2U);
}

TEST(Connection, APingTimesOutSixteenSecondsAfterTheLastAnsweredOne) {
  ClientFixture fixture = watching_two_members();
  const Nanos last_response = fixture.now;
  fixture.now += seconds(23).value();

  fixture.set_reach(1, MemberReach::Stalled);
  fixture.wake(kPingTimer);

  EXPECT_EQ(fixture.now, last_response + seconds(36).value());
  EXPECT_EQ(fixture.last_target(), 2U);
  EXPECT_EQ(fixture.client.decisions().front().kind, ClientDecision::Kind::ClosedConnection);
}

TEST(Connection, AShortSilenceClosesNothing) {
  ClientFixture fixture = watching_two_members();
  fixture.set_reach(1, MemberReach::Stalled);

  fixture.set_reach(1, MemberReach::Serving);

  EXPECT_TRUE(fixture.client.timers().empty());
}

TEST(Connection, AProcessExitsWithItsCall) {
  ClientFixture fixture;
  fixture.submit(put_among({1, 2}));
  EXPECT_EQ(fixture.client.processes().size(), 1U);

  fixture.time_out(1);

  EXPECT_TRUE(fixture.client.processes().empty());
}

}  // namespace
}  // namespace orrery::client
