// Tests that a client behaves like etcdctl in its choice of endpoint, its retries and its timeouts.
#include "sim/client/client.h"

#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "tests/sim/client/client_fixture.h"
#include "tests/sim/cluster.h"

namespace orrery::client {
namespace {

using server::CallAnswer;
using server::CallRequest;
using server::ConnectionReset;

CallAnswer answer_to(std::uint64_t call) {
  return {.call = call, .error = {}, .response = rpc::PutResponse{}};
}

using sim::testing::get;
using sim::testing::put;
using sim::testing::watch;

TEST(Client, ACallGoesToTheFirstEndpoint) {
  ClientFixture fixture;

  fixture.submit(put("a", "1"));

  ASSERT_EQ(fixture.sent().size(), 1U);
  EXPECT_EQ(fixture.last_target(), 1U);
  const auto& request = get<CallRequest>(fixture.sent()[0].payload);
  EXPECT_EQ(get<rpc::PutRequest>(request.request).key.view(), "a");
}

TEST(Client, ARequestIsRetriedAtTheNextEndpointWhenTheConnectionIsRefused) {
  ClientFixture fixture;
  fixture.set_reach(1, MemberReach::Refusing);
  fixture.set_reach(2, MemberReach::Refusing);
  fixture.submit(put("a", "1"));

  fixture.from_member(1, ConnectionReset{.refused = true});
  EXPECT_EQ(fixture.last_target(), 2U);
  fixture.from_member(2, ConnectionReset{.refused = true});
  EXPECT_EQ(fixture.last_target(), 3U);

  fixture.from_member(3, answer_to(1));
  EXPECT_EQ(fixture.word(), "ok");
  EXPECT_EQ(fixture.call().attempts, 3U);
}

TEST(Client, WhenEveryEndpointRefusesTheCallWaitsForItsDeadline) {
  ClientFixture fixture;
  for (std::uint32_t no = 1; no <= 3; ++no) fixture.set_reach(no, MemberReach::Refusing);
  fixture.submit(put("a", "1"));

  for (std::uint32_t no = 1; no <= 3; ++no)
    fixture.from_member(no, ConnectionReset{.refused = true});

  EXPECT_EQ(fixture.sent().size(), 3U);
  EXPECT_EQ(fixture.word(), "waiting");
  fixture.time_out(1);
  EXPECT_EQ(fixture.word(), "context deadline exceeded");
}

TEST(Client, AChosenEndpointIsTheOnlyOneAsked) {
  ClientFixture fixture;
  fixture.set_reach(2, MemberReach::Refusing);
  fixture.submit(put("a", "1", 1, 2));
  EXPECT_EQ(fixture.last_target(), 2U);

  fixture.from_member(2, ConnectionReset{.refused = true});

  EXPECT_EQ(fixture.sent().size(), 1U);
  EXPECT_EQ(fixture.word(), "waiting");
}

TEST(Client, AReadIsRetriedAtTheNextEndpointAfterABrokenConnection) {
  ClientFixture fixture;
  fixture.submit(get("a"));

  fixture.from_member(1, ConnectionReset{});

  EXPECT_EQ(fixture.last_target(), 2U);
  EXPECT_EQ(fixture.word(), "waiting");
}

TEST(Client, AWriteFailsAsUnavailableWithoutARetryAfterABrokenConnection) {
  ClientFixture fixture;
  fixture.submit(put("a", "1"));

  fixture.from_member(1, ConnectionReset{});

  EXPECT_EQ(fixture.sent().size(), 1U);
  ASSERT_TRUE(fixture.call().answer);
  EXPECT_EQ(fixture.call().answer->error->code, Errc::Unavailable);
}

TEST(Client, AResponseAfterTheDeadlineIsIgnored) {
  ClientFixture fixture;
  fixture.submit(put("a", "1"));
  fixture.now = fixture.call().deadline;
  fixture.time_out(1);
  const Call before = fixture.call();

  fixture.now = fixture.now + 1;
  fixture.from_member(1, answer_to(1));

  EXPECT_EQ(fixture.call(), before);
  EXPECT_EQ(fixture.word(), "context deadline exceeded");
}

TEST(Client, ALateResponseFromAnAbandonedEndpointIsIgnored) {
  ClientFixture fixture;
  fixture.submit(get("a"));
  fixture.from_member(1, ConnectionReset{});

  fixture.from_member(1, answer_to(1));

  EXPECT_EQ(fixture.word(), "waiting");
}

TEST(Client, ASecondAnswerChangesNothing) {
  ClientFixture fixture;
  fixture.submit(put("a", "1"));
  fixture.from_member(1, answer_to(1));
  const Call before = fixture.call();

  CallAnswer other = answer_to(1);
  other.error = fail(Errc::Timeout).error();
  fixture.from_member(1, other);

  EXPECT_EQ(fixture.call(), before);
}

TEST(Client, ABrokenConnectionToOneMemberDoesNotEndCallsToAnother) {
  ClientFixture fixture;
  fixture.submit(put("a", "1", 1, 1));
  fixture.submit(put("b", "2", 1, 2));

  fixture.from_member(1, ConnectionReset{});

  EXPECT_NE(fixture.word(1), "waiting");
  EXPECT_EQ(fixture.word(2), "waiting");
  EXPECT_EQ(fixture.client.open_calls().size(), 1U);
}

TEST(Client, TheDeadlineIsTheCommandTimeout) {
  ClientFixture fixture;

  fixture.submit(put("a", "1"));

  EXPECT_EQ(fixture.call().deadline, fixture.now + seconds(5).value());
  EXPECT_EQ(fixture.call().invoked, fixture.now);
}

TEST(Client, AWatchIsOpenOnceItsCreatedResponseArrives) {
  ClientFixture fixture;
  fixture.submit(watch("a", 0, "w1"));
  ASSERT_EQ(fixture.client.find_watch("w1")->state, Watch::State::Opening);

  rpc::WatchResponse created;
  created.created = true;
  created.watch_id = 7;
  fixture.from_member(1, server::WatchAnswer{.stream = 1, .response = created});

  EXPECT_EQ(fixture.notes, std::vector<std::string>{"w1 receives its creation"});
  EXPECT_EQ(fixture.client.find_watch("w1")->state, Watch::State::Open);
  EXPECT_EQ(fixture.client.find_watch("w1")->watch_id, 7);
}

rpc::WatchResponse creation(std::int64_t id, std::int64_t revision) {
  rpc::WatchResponse out;
  out.created = true;
  out.watch_id = id;
  out.header.revision = revision;
  return out;
}

rpc::WatchResponse event_at(std::int64_t id, std::int64_t revision) {
  rpc::WatchResponse out;
  out.watch_id = id;
  out.header.revision = revision;
  out.events.resize(1);
  out.events[0].kv.mod_revision = revision;
  return out;
}

const rpc::WatchCreateRequest& created_last(const ClientFixture& fixture) {
  const auto& call = get<server::WatchCall>(fixture.sent().back().payload);
  return get<rpc::WatchCreateRequest>(call.request);
}

TEST(Client, AfterABrokenConnectionAWatchResumesAfterTheLastRevisionItReceived) {
  ClientFixture fixture;
  fixture.submit(watch("a", 0, "w1"));
  fixture.from_member(1, server::WatchAnswer{.stream = 1, .response = creation(0, 4)});
  fixture.from_member(1, server::WatchAnswer{.stream = 1, .response = event_at(0, 7)});

  fixture.from_member(1, ConnectionReset{});

  EXPECT_EQ(fixture.client.find_watch("w1")->state, Watch::State::Resuming);
  EXPECT_EQ(fixture.last_target(), 2U);
  EXPECT_EQ(created_last(fixture).start_revision, 8);
  const std::uint64_t stream = get<server::WatchCall>(fixture.sent().back().payload).stream;
  EXPECT_NE(stream, 1U) << "the first question may still be answered, and is nobody's";
  fixture.from_member(2, server::WatchAnswer{.stream = 1, .response = creation(2, 9)});
  fixture.from_member(2, server::WatchAnswer{.stream = stream, .response = creation(3, 9)});
  fixture.from_member(2, server::WatchAnswer{.stream = stream, .response = event_at(3, 9)});
  const Watch& watch = *fixture.client.find_watch("w1");
  EXPECT_EQ(watch.state, Watch::State::Open);
  EXPECT_EQ(watch.events, 2U);
  EXPECT_EQ(watch.responses.size(), 3U) << "the second creation is nobody's affair";
}

TEST(Client, AWatchWithoutAnEventResumesAtTheRevisionOfItsCreation) {
  ClientFixture fixture;
  fixture.submit(watch("a", 0, "w1"));
  fixture.from_member(1, server::WatchAnswer{.stream = 1, .response = creation(0, 4)});

  fixture.from_member(1, ConnectionReset{});

  EXPECT_EQ(created_last(fixture).start_revision, 4);
}

TEST(Client, AWatchBoundToOneEndpointReconnectsToItAfterADelay) {
  ClientFixture fixture;
  fixture.submit(watch("a", 0, "w1", 1, 1));
  fixture.submit(watch("a", 0, "w2", 1, 2));

  fixture.from_member(1, ConnectionReset{});

  EXPECT_EQ(fixture.sent().size(), 2U) << "not at once";
  EXPECT_EQ(fixture.client.find_watch("w2")->state, Watch::State::Opening);
  const TimerId timer{TimerId::Kind::Watch, 1};
  ASSERT_TRUE(fixture.client.timers().contains(timer));
  fixture.wake(timer);
  EXPECT_EQ(fixture.last_target(), 1U);
}

TEST(Client, WatchesOnOneStreamAreToldApartByTheirIds) {
  ClientFixture fixture;
  fixture.submit(watch("a", 0, "w1"));
  fixture.from_member(1, server::WatchAnswer{.stream = 1, .response = creation(0, 4)});
  sim::Submit second = watch("b", 0, "w2");
  get<BeginWatch>(second.command).shares = "w1";
  fixture.submit(second);
  fixture.from_member(1, server::WatchAnswer{.stream = 1, .response = creation(1, 4)});

  fixture.from_member(1, server::WatchAnswer{.stream = 1, .response = event_at(1, 5)});
  fixture.from_member(1, server::WatchAnswer{.stream = 1, .response = event_at(0, 6)});
  fixture.from_member(1, server::WatchAnswer{.stream = 1, .response = event_at(1, 7)});

  EXPECT_EQ(fixture.client.find_watch("w1")->events, 1U);
  EXPECT_EQ(fixture.client.find_watch("w2")->events, 2U);
  EXPECT_EQ(fixture.client.new_traffic().opened, 1U);
  fixture.from_member(1, ConnectionReset{});
  EXPECT_EQ(fixture.client.find_watch("w1")->next_revision, 7);
  EXPECT_EQ(fixture.client.find_watch("w2")->next_revision, 8);
}

CallAnswer unavailable(std::uint64_t call) {
  CallAnswer out{.call = call, .error = {}, .response = {}};
  out.error = fail(Errc::NoLeader).error();
  return out;
}

TEST(Client, AReadThatFailsWithNoLeaderIsRetriedAtTheNextEndpoint) {
  ClientFixture fixture;
  fixture.submit(get("a"));

  fixture.from_member(1, unavailable(1));

  EXPECT_EQ(fixture.last_target(), 2U);
  EXPECT_EQ(fixture.word(), "waiting");
}

TEST(Client, AWriteThatFailsWithNoLeaderIsNotRetried) {
  ClientFixture fixture;
  fixture.submit(put("a", "1"));

  fixture.from_member(1, unavailable(1));

  EXPECT_EQ(fixture.sent().size(), 1U);
  EXPECT_EQ(fixture.word(), "etcdserver: no leader");
}

TEST(Client, TheClientBacksOffAfterTryingAQuorumOfEndpoints) {
  ClientFixture fixture;
  fixture.submit(get("a"));

  fixture.from_member(1, unavailable(1));
  fixture.from_member(2, unavailable(1));

  EXPECT_EQ(fixture.sent().size(), 2U);
  const TimerId timer{TimerId::Kind::Call, 1};
  ASSERT_TRUE(fixture.client.timers().contains(timer));
  EXPECT_EQ(*fixture.client.timers().find(timer), fixture.now + millis(25).value());
  fixture.wake(timer);
  EXPECT_EQ(fixture.last_target(), 3U);
}

const rpc::WatchCancelRequest& canceled_last(const ClientFixture& fixture) {
  const auto& call = get<server::WatchCall>(fixture.sent().back().payload);
  return get<rpc::WatchCancelRequest>(call.request);
}

TEST(Client, AWatchCanceledBeforeItIsOpenSendsTheCancelOnceItsIdIsKnown) {
  ClientFixture fixture;
  fixture.submit(watch("a", 0, "w1"));

  fixture.submit(sim::Submit{1, CancelWatch{.line = "cancel w1", .name = "w1"}});
  EXPECT_EQ(fixture.sent().size(), 1U) << "its id is not known yet";
  EXPECT_EQ(fixture.client.find_watch("w1")->state, Watch::State::Leaving);
  fixture.from_member(1, server::WatchAnswer{.stream = 1, .response = creation(7, 4)});
  ASSERT_EQ(fixture.sent().size(), 2U);
  EXPECT_EQ(canceled_last(fixture).watch_id, 7);
  fixture.from_member(1, server::WatchAnswer{.stream = 1, .response = event_at(7, 5)});
  rpc::WatchResponse canceled;
  canceled.watch_id = 7;
  canceled.canceled = true;
  fixture.from_member(1, server::WatchAnswer{.stream = 1, .response = canceled});

  const Watch& watch = *fixture.client.find_watch("w1");
  EXPECT_EQ(watch.state, Watch::State::Canceled);
  EXPECT_TRUE(watch.responses.empty()) << "nobody reads them";
}

TEST(Client, AWatchCanceledWhileItResumesStaysCanceled) {
  ClientFixture fixture;
  fixture.submit(watch("a", 0, "w1"));
  fixture.from_member(1, server::WatchAnswer{.stream = 1, .response = creation(0, 4)});
  fixture.from_member(1, server::WatchAnswer{.stream = 1, .response = event_at(0, 7)});
  fixture.from_member(1, ConnectionReset{});

  fixture.submit(sim::Submit{1, CancelWatch{.line = "cancel w1", .name = "w1"}});
  fixture.from_member(2, server::WatchAnswer{.stream = 2, .response = creation(3, 9)});

  EXPECT_EQ(canceled_last(fixture).watch_id, 3);
  EXPECT_EQ(fixture.client.find_watch("w1")->state, Watch::State::Leaving);
  EXPECT_EQ(fixture.client.find_watch("w1")->responses.size(), 2U);
  fixture.from_member(2, ConnectionReset{});
  EXPECT_EQ(fixture.client.find_watch("w1")->state, Watch::State::Canceled);
}

TEST(Client, AWatchWhoseCancelIsUnansweredDoesNotResume) {
  ClientFixture fixture;
  fixture.submit(watch("a", 0, "w1"));
  fixture.from_member(1, server::WatchAnswer{.stream = 1, .response = creation(0, 4)});
  fixture.submit(sim::Submit{1, CancelWatch{.line = "cancel w1", .name = "w1"}});

  fixture.from_member(1, ConnectionReset{});

  EXPECT_EQ(fixture.client.find_watch("w1")->state, Watch::State::Canceled);
  EXPECT_EQ(fixture.sent().size(), 2U) << "nothing after the cancel";
}

TEST(Client, AWatchCanceledBetweenReconnectAttemptsStopsRetrying) {
  ClientFixture fixture;
  fixture.submit(watch("a", 0, "w1", 1, 1));
  fixture.from_member(1, ConnectionReset{});

  fixture.submit(sim::Submit{1, CancelWatch{.line = "cancel w1", .name = "w1"}});

  EXPECT_EQ(fixture.client.find_watch("w1")->state, Watch::State::Canceled);
  EXPECT_FALSE(fixture.client.timers().contains(TimerId{TimerId::Kind::Watch, 1}));
}

TEST(Client, APausedWatchLosesUnreadEventsWithItsConnectionAndRequestsThemAgain) {
  ClientFixture fixture;
  fixture.submit(watch("a", 0, "w1"));
  fixture.from_member(1, server::WatchAnswer{.stream = 1, .response = creation(0, 4)});
  fixture.submit(sim::Submit{1, PauseWatch{.line = "pause w1", .name = "w1", .paused = true}});
  fixture.from_member(1, server::WatchAnswer{.stream = 1, .response = event_at(0, 7)});
  fixture.from_member(1, ConnectionReset{});
  EXPECT_EQ(created_last(fixture).start_revision, 4);
  fixture.from_member(2, server::WatchAnswer{.stream = 2, .response = creation(3, 7)});
  fixture.from_member(2, server::WatchAnswer{.stream = 2, .response = event_at(3, 7)});

  fixture.submit(sim::Submit{1, PauseWatch{.line = "resume w1", .name = "w1", .paused = false}});

  EXPECT_EQ(fixture.client.find_watch("w1")->events, 1U);
}

// -- in a world

using sim::testing::answered;
using sim::testing::elected;
using sim::testing::leader_of;
using sim::testing::run_until;

const Call& first_call(const sim::World& world) {
  return *(*world.clients().find(1))->calls().find(1);
}

TEST(ClientInAWorld, APutFailsOverToTheNextMemberWhenTheFirstIsDown) {
  sim::World world = elected();
  ASSERT_TRUE(world.perform(sim::Crash{.member = 1, .survivors = {}}));
  ASSERT_TRUE(run_until(world, [](const sim::World& w) { return leader_of(w) > 1; }));

  ASSERT_TRUE(world.perform(put("a", "1")));
  ASSERT_TRUE(run_until(world, [](const sim::World& w) { return answered(w); }));

  EXPECT_FALSE(first_call(world).answer->error);
  EXPECT_EQ(first_call(world).via, 2U);
}

TEST(ClientInAWorld, AWriteWhoseMemberCrashesFailsAsUnavailableButStillTakesEffect) {
  sim::World world = elected();
  const std::uint32_t leader = leader_of(world);
  ASSERT_TRUE(world.perform(put("a", "1", 1, leader)));
  ASSERT_TRUE(run_until(world, [&](const sim::World& w) {
    return w.member(leader).running().store.current_revision() == 2;
  }));

  ASSERT_TRUE(world.perform(sim::Crash{.member = leader, .survivors = {}}));
  ASSERT_TRUE(run_until(world, [](const sim::World& w) { return answered(w); }));

  EXPECT_EQ(first_call(world).answer->error->code, Errc::Unavailable);
  ASSERT_TRUE(run_until(world, [&](const sim::World& w) {
    const std::uint32_t next = leader_of(w);
    return next != 0 && w.member(next).running().store.current_revision() == 2;
  }));
}

TEST(ClientInAWorld, ACallWithoutAnAnswerEndsAtItsDeadline) {
  sim::World world = elected();
  ASSERT_TRUE(world.perform(sim::Cut{server::client_address(1), server::member_address(1)}));

  ASSERT_TRUE(world.perform(put("a", "1", 1, 1)));
  ASSERT_TRUE(run_until(world, [](const sim::World& w) { return answered(w); }));

  EXPECT_EQ(first_call(world).answer->error->detail, "context deadline exceeded");
  EXPECT_EQ(*first_call(world).returned, first_call(world).deadline);
}

}  // namespace
}  // namespace orrery::client
