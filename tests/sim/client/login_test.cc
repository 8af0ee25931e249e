// Tests when a client authenticates, and what it does when every member refuses it.
#include <string>
#include <utility>

#include <gtest/gtest.h>

#include "tests/sim/client/client_fixture.h"
#include "tests/sim/cluster.h"

namespace orrery::client {
namespace {

using server::CallAnswer;
using server::CallRequest;
using server::ConnectionReset;
using sim::testing::put;
using sim::testing::watch;

TEST(Client, ARejectedAuthTokenIsReplacedByANewLoginAndTheRequestIsRetried) {
  ClientFixture fixture;
  sim::Submit one = put("a", "1");
  get<BeginCall>(one.command).login = {.name = "u", .password = "p"};
  fixture.submit(one);
  const auto token = [](std::string token_text) {
    return CallAnswer{
        .call = 1,
        .error = {},
        .response = rpc::AuthResponse(rpc::AuthenticateResponse{{}, std::move(token_text)})};
  };
  fixture.from_member(1, token("first"));
  CallAnswer refused{.call = 1, .error = {}, .response = {}};
  refused.error = fail(Errc::InvalidAuthToken).error();
  fixture.from_member(1, refused);
  EXPECT_EQ(fixture.word(), "waiting");
  fixture.from_member(1, token("second"));

  const auto& request = get<CallRequest>(fixture.sent().back().payload);
  EXPECT_EQ(request.token, "second");
  EXPECT_TRUE(holds_alternative<rpc::PutRequest>(request.request));
}

ClientFixture watching_as_a_user(MemberReach member = MemberReach::Serving) {
  ClientFixture fixture;
  fixture.set_reach(1, member);
  sim::Submit one = watch("a", 0, "w1", 1, 1);
  get<BeginWatch>(one.command).login = {.name = "u", .password = "p"};
  fixture.submit(one);
  return fixture;
}

TEST(Client, AWatchsLoginWaitsForAConnection) {
  ClientFixture fixture = watching_as_a_user(MemberReach::Refusing);
  fixture.from_member(1, ConnectionReset{.refused = true});
  fixture.set_reach(1, MemberReach::Serving);

  fixture.wake({TimerId::Kind::Call, 1});

  EXPECT_EQ(fixture.sent().size(), 2U);
  EXPECT_EQ(fixture.client.calls().size(), 1U);
  EXPECT_EQ(fixture.word(), "waiting");
}

TEST(Client, TheFirstLoginHasTwoSecondsWhichCountTowardTheRequestsFive) {
  ClientFixture fixture;
  sim::Submit one = put("a", "1");
  get<BeginCall>(one.command).login = {.name = "u", .password = "p"};
  fixture.submit(one);
  EXPECT_EQ(fixture.call().deadline, fixture.now + seconds(2).value());

  fixture.now += seconds(1).value();
  const rpc::AuthResponse token = rpc::AuthenticateResponse{{}, "token"};
  fixture.from_member(1, CallAnswer{.call = 1, .error = {}, .response = token});

  EXPECT_EQ(fixture.call().deadline, fixture.now + seconds(4).value());
}

TEST(Client, AWatchWhoseLoginIsNeverAnsweredLogsInAgain) {
  ClientFixture fixture = watching_as_a_user();

  fixture.time_out(1);

  const TimerId redial{TimerId::Kind::Watch, 1};
  ASSERT_TRUE(fixture.client.timers().contains(redial));
  fixture.wake(redial);
  EXPECT_EQ(fixture.word(1), "context deadline exceeded");
  EXPECT_TRUE(fixture.client.open_calls().contains(2));
}

TEST(Client, AWatchWhoseLoginIsNeverAnsweredGoesToTheNextEndpointUnlessItIsBoundToOne) {
  const TimerId redial{TimerId::Kind::Watch, 1};
  ClientFixture bound = watching_as_a_user();
  bound.time_out(1);
  bound.wake(redial);
  EXPECT_EQ(bound.last_target(), 1U);

  ClientFixture free;
  sim::Submit one = watch("a", 0, "w1");
  get<BeginWatch>(one.command).login = {.name = "u", .password = "p"};
  free.submit(one);
  EXPECT_EQ(free.last_target(), 1U);
  free.time_out(1);
  free.wake(redial);
  EXPECT_EQ(free.last_target(), 2U);
  free.from_member(
      2, CallAnswer{.call = 2,
                    .error = {},
                    .response = rpc::AuthResponse(rpc::AuthenticateResponse{{}, "token"})});
  EXPECT_EQ(get<server::WatchCall>(free.sent().back().payload).token, "token");
  EXPECT_EQ(free.sent().back().to.no, 2U);
  EXPECT_TRUE(free.client.open_calls().empty()) << "the login has its answer";
}

}  // namespace
}  // namespace orrery::client
