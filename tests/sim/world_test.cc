// Tests a world's connections, actions and event queue, and that equal actions give equal runs. What a client can see
// of elections and replication is tested through the public API, in tests/tools/api.
#include "sim/world.h"

#include <gtest/gtest.h>

#include "base/text.h"
#include "tests/sim/cluster.h"

namespace orrery::sim {
namespace {

using namespace testing;

std::int64_t revision(const World& world, std::uint32_t no) {
  return world.member(no).running().store.current_revision();
}

const client::Call& call(const World& world, std::uint64_t number, std::uint32_t client = 1) {
  return *(*world.clients().find(client))->calls().find(number);
}

TEST(World, MembersWithCustomPeerUrlsFormACluster) {
  WorldConfig config;
  config.places = {{.name = "a", .peer_url = "http://localhost:2380", .client_url = {}},
                   {.name = "b", .peer_url = "http://10.0.0.2:2380", .client_url = {}}};
  World world(config);

  EXPECT_TRUE(run_until(world, [](const World& w) { return leader_of(w) != 0 && caught_up(w); }));
  EXPECT_EQ(world.member(3).running().membership.members().size(), 3U);
}

TEST(World, AWatchFromAPastRevisionCatchesUpAndThenStreamsNewEvents) {
  World world = elected();
  ASSERT_TRUE(world.perform(put("hello", "world1")));
  ASSERT_TRUE(world.perform(put("hello", "world2")));
  ASSERT_TRUE(run_until(world, [](const World& w) { return answered(w); }));

  ASSERT_TRUE(world.perform(watch("hello", 1, "w1")));
  const auto events = [](const World& w) {
    return (*w.clients().find(1))->find_watch("w1")->events;
  };
  ASSERT_TRUE(run_until(world, [&](const World& w) { return events(w) == 2; }));
  ASSERT_TRUE(world.perform(put("hello", "world3")));
  ASSERT_TRUE(run_until(world, [&](const World& w) { return events(w) == 3; }));

  const auto& responses = (*world.clients().find(1))->find_watch("w1")->responses;
  ASSERT_EQ(responses.size(), 3U);
  EXPECT_TRUE(responses[0].created);
  EXPECT_EQ(responses[1].events.size(), 2U);
  EXPECT_EQ(responses[2].events.front().kv.mod_revision, 4);
}

// The client does not know yet that its connection is gone; the new process never knew it.
TEST(World, MessagesOnABrokenConnectionAreLost) {
  World world = elected();
  ASSERT_TRUE(world.perform(watch("a", 0, "w1", 1, 1)));
  ASSERT_TRUE(run_until(world, [](const World& w) {
    return (*w.clients().find(1))->find_watch("w1")->state == client::Watch::State::Open;
  }));

  ASSERT_TRUE(world.perform(Crash{.member = 1, .survivors = {}}));
  ASSERT_TRUE(world.perform(Restart{.member = 1}));
  ASSERT_TRUE(world.perform(put("a", "1", 1, 1)));
  ASSERT_TRUE(run_until(world, [](const World& w) { return answered(w) && caught_up(w); }));

  // The put's first copy is lost. Its process had no connection yet, so it sends another.
  EXPECT_FALSE(call(world, 1).answer->error);
  EXPECT_EQ(call(world, 1).attempts, 2U);
  EXPECT_EQ(revision(world, leader_of(world)), 2);

  ASSERT_TRUE(world.perform(put("a", "2", 1, 1)));
  ASSERT_TRUE(run_until(world, [](const World& w) {
    return answered(w) && (*w.clients().find(1))->find_watch("w1")->events == 2;
  }));
}

TEST(World, MessagesOnABrokenConnectionAreLostEvenBeforeTheClientNotices) {
  World world = elected();
  ASSERT_TRUE(world.perform(put("a", "1", 1, 1)));
  ASSERT_TRUE(run_until(world, [](const World& w) { return answered(w) && caught_up(w); }));
  ASSERT_TRUE(world.perform(Crash{.member = 1, .survivors = {}}));
  ASSERT_TRUE(world.perform(Restart{.member = 1}));

  const ChannelId watch_channel{server::member_address(1), server::client_address(1),
                                server::Channel::Calls};
  ASSERT_TRUE(world.perform(Hold{watch_channel}));
  ASSERT_TRUE(world.perform(put("a", "2", 1, 1)));
  ASSERT_TRUE(run_until(world, [](const World& w) { return answered(w) && caught_up(w); }));

  EXPECT_EQ(revision(world, leader_of(world)), 2);
}

TEST(World, ADelayedMessageArrivesLaterByExactlyTheDelay) {
  World world = elected();
  ASSERT_TRUE(world.perform(put("a", "1", 1, 1)));
  const MessageId message{server::client_address(1), server::member_address(1),
                          server::Channel::Calls, 1};
  const Nanos due = world.network().find(message)->due;

  ASSERT_TRUE(world.perform(Delay{.message = message, .by = millis(40)}));
  ASSERT_TRUE(
      run_until(world, [&](const World& w) { return w.network().find(message) == nullptr; }));

  EXPECT_EQ(world.now(), due + millis(40).value());
}

TEST(World, ALeaderMovesACrashedFollowerFromReplicateToProbe) {
  World world = elected();
  const std::uint32_t leader = leader_of(world);
  const std::uint32_t other = leader % 3 + 1;
  const auto state = [&](const World& w) {
    return w.member(leader).running().raft.progress()->find(w.member(other).id())->state;
  };
  ASSERT_EQ(state(world), raft::ProgressState::Replicate);

  ASSERT_TRUE(world.perform(Crash{.member = other, .survivors = {}}));
  ASSERT_TRUE(world.perform(put("a", "1", 1, leader)));
  ASSERT_TRUE(run_until(world, [](const World& w) { return answered(w); }));

  EXPECT_EQ(state(world), raft::ProgressState::Probe);
}

TEST(World, TheChaosMonkeyClientEventuallyRestartsEveryMember) {
  World world = elected();
  const client::Monkey monkey{.every = millis(10), .restarts = true};

  ASSERT_TRUE(world.perform(
      Submit{1, client::BeginProgram{.line = "monkey", .name = "m", .login = {}, .work = monkey}}));

  EXPECT_TRUE(run_until(world, [](const World& w) {
    return w.member(1).restarts() > 1 && w.member(2).restarts() > 1 && w.member(3).restarts() > 1;
  }));
}

TEST(World, TheSameActionsProduceTheSameSimulationState) {
  World one = elected();
  World two = elected();

  for (int i = 0; i < 3'000; ++i) {
    if (i % 100 == 0) {
      ASSERT_TRUE(one.perform(put(text("k{}", i), "v")));
      ASSERT_TRUE(two.perform(put(text("k{}", i), "v")));
    }
    const auto action = one.next();
    ASSERT_TRUE(action);
    ASSERT_TRUE(one.perform(*action));
    ASSERT_TRUE(two.perform(*action));
    if (i % 50 == 0) {
      ASSERT_EQ(one.digest(), two.digest()) << "after step " << i;
    }
  }

  EXPECT_EQ(one, two);
}

TEST(World, ACopyIsIndependent) {
  World world = elected();
  const Digest before = world.digest();

  World copy = world;
  ASSERT_TRUE(copy.perform(put("a", "1")));
  ASSERT_TRUE(run_until(copy, [](const World& w) { return answered(w); }));

  EXPECT_EQ(world.digest(), before);
  EXPECT_NE(copy.digest(), before);
}

TEST(World, TheEventQueueMatchesTheEnabledActionsAfterEveryStep) {
  World world = elected();

  for (int i = 0; i < 2'000; ++i) {
    if (i % 50 == 0) {
      ASSERT_TRUE(world.perform(put("k", "v")));
    }
    if (i == 100) {
      ASSERT_TRUE(world.perform(watch("k", 1, "w1")));
    }
    ASSERT_TRUE(world.perform(*world.next()));
    const auto violations = event_queue_violations(world);
    ASSERT_TRUE(violations.empty()) << "step " << i << ": " << violations.front();
  }
}

TEST(World, EveryEnabledActionRoundTripsThroughText) {
  World world = elected();
  ASSERT_TRUE(world.perform(put("a", "1")));

  for (int i = 0; i < 300; ++i) {
    for (const EnabledAction& enabled : world.enabled()) {
      const auto read = parse_action(to_text(enabled.action));
      ASSERT_TRUE(read) << read.error().detail;
      EXPECT_EQ(*read, enabled.action) << to_text(enabled.action);
    }
    ASSERT_TRUE(world.perform(*world.next()));
  }
}

TEST(World, ValidActionLinesParseAndMalformedOnesAreRefused) {
  for (const char* line :
       {"restart n2", "restart n2 as v3.5", "crash n2 keep torn:3", "run n1 apply",
        "timeout c1 call#2", "wake c1 program#2", "cut n1->n2", "mend n1->n2"}) {
    const auto read = parse_action(line);
    ASSERT_TRUE(read) << line << ": " << read.error().detail;
    EXPECT_EQ(to_text(*read), line);
  }
  for (const char* line :
       {"restart", "restart c1", "restart n2 as", "restart n2 as v9", "restart n2 now", "run n1",
        "run n1 nothing", "run n1 apply twice", "timeout c1 2", "timeout n1 call#2", "wake c1",
        "wake c1 program", "wake c1 program#2 now", "crash n2 torn:3", "cut n1", "fly n1"}) {
    EXPECT_FALSE(parse_action(line)) << line;
  }
  const auto with_bugs = parse_action("restart n2 as v3.5 quirks none");
  ASSERT_TRUE(with_bugs) << with_bugs.error().detail;
  EXPECT_TRUE(get<Restart>(*with_bugs).bugs);
}

TEST(World, AnImpossibleActionIsRefusedAndChangesNothing) {
  World world = elected();
  const Digest before = world.digest();

  EXPECT_FALSE(world.perform(Restart{.member = 1}));
  EXPECT_FALSE(world.perform(Crash{.member = 9, .survivors = {}}));
  EXPECT_FALSE(world.perform(HealLink{server::member_address(1), server::member_address(2)}));

  EXPECT_EQ(world.digest(), before);
}

}  // namespace
}  // namespace orrery::sim
