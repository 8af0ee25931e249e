// Tests that "Why?" names the deciding guard, with its values and source location, in a dozen situations.
#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <gtest/gtest.h>

#include "base/text.h"
#include "tests/sim/cluster.h"

namespace orrery::sim {
namespace {

using namespace testing;
using Records = std::vector<GuardRecord>;

const GuardRecord* find(const Records& records, std::string_view description, bool held) {
  const auto at = std::ranges::find_if(records, [&](const GuardRecord& record) {
    return record.held == held && record.description.find(description) != std::string::npos;
  });
  return at == records.end() ? nullptr : &*at;
}

std::string listing(const Records& records) {
  std::string out;
  for (const GuardRecord& record : records) out += to_text(record) + "\n";
  return out;
}

// Expects a guard with this outcome in this file, whose record has this named value.
void expect_decided(const Records& records, std::string_view description, bool held,
                    std::string_view file, std::string_view number = "") {
  const GuardRecord* record = find(records, description, held);
  ASSERT_NE(record, nullptr) << "no such guard among\n" << listing(records);
  EXPECT_TRUE(record->file.starts_with(file)) << record->file;
  EXPECT_GT(record->line, 0U);
  if (number.empty()) return;
  const bool named =
      std::ranges::any_of(record->facts, [&](const auto& fact) { return fact.first == number; });
  EXPECT_TRUE(named) << to_text(*record);
}

// Default steps until the next one is a message of this kind to this member; its explanation.
Records explain_next(World& world, raftpb::MessageType type, std::uint32_t to) {
  const auto matches = [&](const World& w) {
    const auto action = w.next();
    const auto* deliver = action ? get_if<Deliver>(&*action) : nullptr;
    if (deliver == nullptr || deliver->message.to != server::member_address(to)) return false;
    const auto* in_flight = w.network().find(deliver->message);
    const auto* message = get_if<raftpb::Message>(&in_flight->payload);
    return message != nullptr && message->type == type;
  };
  if (!run_until(world, matches)) return {};
  return world.explain(*world.next()).guards;
}

Records reasons(const World& world, std::string_view subject) {
  for (const BlockedAction& blocked : world.blocked()) {
    if (blocked.subject == subject) return blocked.reasons;
  }
  return {};
}

Records explain_handler(World& world, std::uint32_t member, server::CallPhase phase) {
  std::optional<RunLane> found;
  run_until(world, [&](const World& w) {
    for (const auto& [no, handler] : w.member(member).running().handlers) {
      if (phase_of(handler) == phase) found = RunLane{member, {server::LaneKind::Handler, no, 0}};
    }
    return found.has_value();
  });
  return found ? world.explain(*found).guards : Records{};
}

void cut_off(World& world, std::uint32_t member) {
  for (std::uint32_t other = 1; other <= world.member_count(); ++other) {
    if (other == member) continue;
    ASSERT_TRUE(world.perform(Cut{server::member_address(member), server::member_address(other)}));
    ASSERT_TRUE(world.perform(Cut{server::member_address(other), server::member_address(member)}));
  }
}

TEST(Why, ExplainsThatAPreVoteIsRejectedBecauseALeaderWasHeardRecently) {
  World world = elected();
  const std::uint32_t leader = leader_of(world);
  const std::uint32_t lonely = leader % 3 + 1;
  const std::uint32_t third = lonely % 3 + 1;
  ASSERT_TRUE(world.perform(Cut{server::member_address(leader), server::member_address(lonely)}));

  const Records why = explain_next(world, raftpb::MessageType::PreVote, third);

  expect_decided(why, "this member has heard from a leader within the election timeout", true,
                 "core/cluster/raft/");
}

TEST(Why, ExplainsThatAPreVoteIsRejectedBecauseTheCandidatesLogIsBehind) {
  World world = elected();
  const std::uint32_t leader = leader_of(world);
  const std::uint32_t behind = leader % 3 + 1;
  const std::uint32_t other = behind % 3 + 1;
  cut_off(world, behind);
  ASSERT_TRUE(world.perform(put("a", "1", 1, leader)));
  ASSERT_TRUE(run_until(world, [](const World& w) { return answered(w); }));
  ASSERT_TRUE(world.perform(Crash{.member = leader, .survivors = {}}));
  const Nanos later = world.now() + 5'000'000'000;
  ASSERT_TRUE(run_until(world, [&](const World& w) {
    return w.now() > later && w.member(other).running().raft.leader() == NodeId(0);
  }));
  ASSERT_TRUE(world.perform(Hold{RunLane{other, {server::LaneKind::Node, 0, 0}}}));
  ASSERT_TRUE(
      world.perform(HealLink{server::member_address(behind), server::member_address(other)}));
  ASSERT_TRUE(
      world.perform(HealLink{server::member_address(other), server::member_address(behind)}));

  const Records why = explain_next(world, raftpb::MessageType::PreVote, other);

  expect_decided(why, "log is at least as up to date", false, "core/cluster/raft/");
}

TEST(Why, ExplainsThatOneAcknowledgmentInAClusterOfFiveDoesNotCommitAnEntry) {
  WorldConfig five;
  five.members = 5;
  World world = elected(five);
  const std::uint32_t leader = leader_of(world);
  ASSERT_TRUE(world.perform(put("a", "1", 1, leader)));
  ASSERT_TRUE(run_until(world, [&](const World& w) {
    return w.member(leader).running().raft.log().last_index() == Index(7);
  }));

  Records why = explain_next(world, raftpb::MessageType::AppResp, leader);
  while (find(why, "a majority has an entry after commitIndex", false) == nullptr) {
    ASSERT_FALSE(why.empty());
    ASSERT_TRUE(world.perform(*world.next()));
    why = explain_next(world, raftpb::MessageType::AppResp, leader);
  }

  expect_decided(why, "a majority has an entry after commitIndex", false, "core/cluster/raft/");
}

TEST(Why, ExplainsThatAnAppendIsRejectedBecauseThePreviousEntryIsMissing) {
  World world = elected();
  const std::uint32_t leader = leader_of(world);
  const std::uint32_t behind = leader % 3 + 1;
  ASSERT_TRUE(world.perform(put("a", "1", 1, leader)));
  ASSERT_TRUE(run_until(world, [&](const World& w) {
    const auto* head = w.network().front(
        {server::member_address(leader), server::member_address(behind), server::Channel::Append});
    return head != nullptr;
  }));
  const ChannelId append{server::member_address(leader), server::member_address(behind),
                         server::Channel::Append};
  ASSERT_TRUE(world.perform(
      Drop{{append.from, append.to, append.channel, world.network().front(append)->number}}));

  const Records why = explain_next(world, raftpb::MessageType::App, behind);

  expect_decided(why, "the log holds the entry before the new ones", false, "core/cluster/raft/");
}

TEST(Why, ExplainsThatAProposalWaitsBecauseNoLeaderIsKnown) {
  World world;
  ASSERT_TRUE(world.perform(put("a", "1")));

  const Records why = explain_handler(world, 1, server::CallPhase::Propose);

  expect_decided(why, "a leader is known", false, "core/cluster/server/writes/write_call.cc",
                 "raft.term()");
}

TEST(Why, ExplainsThatAMessageIsNotDeliveredBecauseItsLinkIsCut) {
  World world = elected();
  ASSERT_TRUE(run_until(world, [](const World& w) { return w.network().in_flight() > 0; }));
  ChannelId busy;
  for (const auto& [id, channel] : world.network().channels()) {
    if (!channel.queue.empty()) busy = id;
  }
  // A plain cut would lose the message.
  ASSERT_TRUE(world.perform(Cut{.from = busy.from, .to = busy.to, .is_silent = true}));

  const Deliver deliver{{busy.from, busy.to, busy.channel, world.network().front(busy)->number}};
  const Records why = world.explain(deliver).guards;

  expect_decided(why, "the network link is not cut", false, "core/sim/world.cc");
  EXPECT_FALSE(reasons(world, to_text(Action(deliver))).empty());
}

TEST(Why, ExplainsThatAWatcherIsUnsyncedBecauseItStartsAtAPastRevision) {
  World world = elected();
  ASSERT_TRUE(world.perform(put("a", "1")));
  ASSERT_TRUE(run_until(world, [](const World& w) { return answered(w); }));
  ASSERT_TRUE(world.perform(watch("a", 1, "w1")));
  ASSERT_TRUE(run_until(
      world, [](const World& w) { return !w.member(1).running().waiting_streams.empty(); }));

  const Records why = world.explain(RunLane{1, {server::LaneKind::StreamRecv, 1, 0}}).guards;

  expect_decided(why, "the watch has no start revision, or one in the future", false,
                 "core/cluster/watch/", "current_revision");
}

TEST(Why, ExplainsThatAnEntryAtOrBelowTheConsistentIndexIsSkipped) {
  World world = elected();
  ASSERT_TRUE(world.perform(put("a", "1")));
  ASSERT_TRUE(run_until(world, [](const World& w) {
    return answered(w) && w.member(1).running().consistent_on_disk >= Index(5);
  }));
  ASSERT_TRUE(world.perform(Crash{.member = 1, .survivors = {}}));
  ASSERT_TRUE(world.perform(Restart{.member = 1}));
  ASSERT_TRUE(
      run_until(world, [](const World& w) { return !w.member(1).running().apply.jobs.empty(); }));

  const Records why = world.explain(RunLane{1, {server::LaneKind::Apply, 0, 0}}).guards;

  expect_decided(why, "the entry is newer than the consistent index", false,
                 "core/cluster/server/writes/apply_lane.cc", "memory.consistent");
}

TEST(Why, ExplainsThatTheBackendDoesNotCommitBecauseNoChangesArePending) {
  World world = elected();
  ASSERT_TRUE(run_until(
      world, [](const World& w) { return w.member(1).running().backend.pending() == 0; }));

  expect_decided(reasons(world, "n1 commit"), "changes are pending in the batch", false,
                 "core/cluster/server/writes/backend_commit.cc", "pending");
}

TEST(Why, ExplainsThatApplyWaitsForTheBatchTxLock) {
  World world = elected();
  ASSERT_TRUE(world.perform(put("a", "1")));
  ASSERT_TRUE(run_until(
      world, [](const World& w) { return w.member(1).running().commit.commit.has_value(); }));
  ASSERT_TRUE(world.perform(Hold{RunLane{1, {server::LaneKind::Commit, 0, 0}}}));
  ASSERT_TRUE(world.perform(put("b", "2")));
  ASSERT_TRUE(run_until(world, [](const World& w) {
    return w.member(1).running().apply.phase == server::ApplyLane::Phase::TakeTx;
  }));

  expect_decided(reasons(world, "n1 apply"), "the batch tx lock is free", false,
                 "core/cluster/server/simulator/locks.cc", "lock.owner");
}

TEST(Why, ExplainsThatAReadIsRejectedBecauseItsRevisionIsCompacted) {
  World world = elected();
  for (int i = 0; i < 3; ++i) ASSERT_TRUE(world.perform(put("a", text("{}", i))));
  ASSERT_TRUE(run_until(world, [](const World& w) { return answered(w) && caught_up(w); }));
  ASSERT_TRUE(world.perform(compact(3)));
  ASSERT_TRUE(run_until(world, [](const World& w) { return answered(w) && caught_up(w); }));
  // The read would wait for the compaction's commit.
  ASSERT_TRUE(
      run_until(world, [](const World& w) { return w.member(1).running().compact.jobs.empty(); }));
  Submit old = get("a", 1, 1, true);
  get<rpc::RangeRequest>(get<client::BeginCall>(old.command).request).revision = 2;
  ASSERT_TRUE(world.perform(old));

  const Records why = explain_handler(world, 1, server::CallPhase::Serve);

  expect_decided(why, "the revision is not compacted", false, "core/cluster/mvcc/");
}

TEST(Why, ExplainsThatALinearizableReadWaitsUntilItsReadIndexIsApplied) {
  World world = elected();
  const std::uint32_t follower = leader_of(world) % 3 + 1;
  ASSERT_TRUE(world.perform(put("a", "1")));
  ASSERT_TRUE(run_until(world, [](const World& w) { return answered(w); }));
  ASSERT_TRUE(world.perform(Hold{RunLane{follower, {server::LaneKind::Apply, 0, 0}}}));
  ASSERT_TRUE(world.perform(put("a", "2")));
  ASSERT_TRUE(run_until(world, [](const World& w) { return answered(w); }));
  ASSERT_TRUE(world.perform(get("a", 2, follower)));
  ASSERT_TRUE(run_until(world, [&](const World& w) {
    return w.member(follower).running().read.phase == server::ReadLane::Phase::WaitApplied;
  }));

  expect_decided(reasons(world, text("n{} read", follower)),
                 "the applied index has reached the read index", false,
                 "core/cluster/server/reads/read_lane.cc", "read_index");
}

TEST(Why, ExplainingAnActionLeavesTheSimulationStateUnchanged) {
  World world = elected();
  ASSERT_TRUE(world.perform(put("a", "1")));

  for (int i = 0; i < 200; ++i) {
    const Digest before = world.digest();
    const Explanation explanation = world.explain(*world.next());
    ASSERT_TRUE(explanation.outcome);
    ASSERT_EQ(world.digest(), before);
    ASSERT_TRUE(world.perform(*world.next()));
  }
}

}  // namespace
}  // namespace orrery::sim
