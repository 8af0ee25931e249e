// Follows requests, builds stacks and steps at random through runs with faults, and holds each hop against the states
// around it.
#include <algorithm>
#include <array>
#include <cstdlib>
#include <map>
#include <random>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/text.h"
#include "debugger/flow/flow_text.h"
#include "debugger/stepping/follow.h"
#include "debugger/stepping/line_steps.h"
#include "debugger/stepping/stack.h"
#include "tests/debugger/narration/wild.h"
#include "tests/debugger/script/console/console_fixture.h"

namespace orrery::script {
namespace {

using flow::Queue;

// Any enabled action may come next.
sim::Timeline wild_run(std::uint64_t seed) {
  narration::testing::Wild wild(seed);
  sim::Timeline run(wild.world().config());
  while (run.position() < 2'000) {
    if (const auto action = wild.step()) static_cast<void>(run.perform(*action));
  }
  return run;
}

// The default schedule, with every service. A command that does not apply is refused, and changes nothing.
sim::Timeline scripted_run(std::uint64_t seed) {
  constexpr std::array kCalls{"put a 1",
                              "put b 2",
                              "get a",
                              "del a",
                              "get a --consistency s",
                              "lease grant 3",
                              "lease timetolive L1",
                              "lease keep-alive L1 --once",
                              "compaction 3 --physical",
                              "member list",
                              "defrag",
                              "watch a --rev 1"};
  constexpr std::array kFaults{"crash @", "restart @",    "restart @",       "partition @", "heal",
                               "heal",    "hold @ apply", "release @ apply", "run 1500ms"};
  std::mt19937_64 random(seed);
  TestConsole console;
  console.run(text("cluster 3 --seed {} --snapshot-count 8\nsettle\nlease grant 60", seed));
  const bool has_auth = seed % 3 == 0;
  if (has_auth) console.run("user add root:pw\nuser grant-role root root\nauth enable");
  for (int i = 0; i < 45; ++i) {
    const std::string member = text("n{}", 1 + random() % 3);
    std::string fault = kFaults.at(random() % kFaults.size());
    if (has(fault, "@")) fault.replace(fault.find('@'), 1, member);
    const char* call = kCalls.at(random() % kCalls.size());
    console.execute(random() % 3 == 0 ? fault
                                      : text("{} --endpoints {}{} &", call, member,
                                             has_auth ? " --user root:pw" : ""));
    console.execute(text("continue steps {}", 1 + random() % 60));
  }
  console.run("run 6s");
  return console.interpreter.timeline();
}

bool is_in_network(const sim::World& world, const flow::WorkItem& item) {
  return std::ranges::any_of(world.network().channels(), [&](const auto& one) {
    const sim::ChannelId& id = one.first;
    return digest_of(id) == item.group &&
           world.network().find({id.from, id.to, id.channel, item.first}) != nullptr;
  });
}

// Whether the world has the item. Apart from the queues of watches and snapshots, this does not use items_in().
bool is_queued(const sim::World& world, const flow::WorkItem& item, const flow::QueueScope& scope) {
  if (item.queue == Queue::Network) return is_in_network(world, item);
  if (const server::VolatileState* memory = flow::memory_at(world, item.at)) {
    const raft::State& raft = memory->raft.state();
    const Index index(item.last);
    if (item.queue == Queue::NewEntries)
      return raft.log.has({Term(item.group), index}) && index >= raft.log.unstable().in_progress();
    if (item.queue == Queue::CommittedEntries)
      return raft.log.applying() < index && index <= raft.log.committed();
    if (item.queue == Queue::Readers)
      return std::ranges::count(memory->read.waiting, item.first) > 0;
    if (item.queue == Queue::RaftChanges) return memory->raft.has_ready();
    if (item.queue == Queue::RaftMessages || item.queue == Queue::RaftReplies) {
      const auto& messages = item.queue == Queue::RaftMessages ? raft.messages : raft.after_append;
      return item.first < messages.size() && to_text(messages[item.first].type) == item.name;
    }
  }
  return std::ranges::any_of(flow::items_in(world, scope),
                             [&](const flow::WorkItem& one) { return one.overlaps(item); });
}

class RandomStepping : public testing::TestWithParam<std::uint64_t> {
 protected:
  void expect_same_item(const flow::WorkItem& item, std::size_t put, std::size_t taken) {
    SCOPED_TRACE(text("{} from step {} ({}) to {} ({})", to_text(item), put,
                      to_text(run_.flow().action(put)), taken, to_text(run_.flow().action(taken))));
    const auto around = [&](std::size_t step) {
      const sim::World before = run_.flow().world_at(step - 1);
      flow::QueueScope scope = flow::scope_of(before, run_.flow().action(step));
      scope.calls = {item.first};
      return std::pair(is_queued(before, item, scope),
                       is_queued(run_.flow().world_at(step), item, scope));
    };
    ASSERT_LT(put, taken);
    EXPECT_EQ(around(put), std::pair(false, true));
    // A handler stays in its list while it runs.
    EXPECT_EQ(around(taken),
              std::pair(true, item.queue == Queue::Handlers && around(taken).second));
    ++counts_["hops"];
  }

  void expect_way_to_answer(const flow::Followed& followed) {
    flow::Trail trail(followed);
    std::string all;
    std::vector<debugger::LinePoint> points{{}};
    for (debugger::LineMove move{debugger::LinePoint()}; move.to;) {
      move = follow_on(run_, trail, points.back());
      all += move.sentence + "\n";
      if (move.to) points.push_back(*move.to);
    }
    SCOPED_TRACE(text("the call of step {}\n{}", followed.first_step, all));
    for (std::size_t i = 2; i < points.size(); ++i)
      EXPECT_EQ(follow_back(run_, trail, points[i]).to, points[i - 1]);
    const auto call_at = [&](std::size_t position) {
      return *(*run_.flow().world_at(position).clients().find(
                   static_cast<std::uint32_t>(followed.owner)))
                  ->calls()
                  .find(followed.number);
    };
    const std::size_t end = points.back().step;
    const bool has_returned = call_at(std::max(end, timeline_.position())).returned.has_value();
    EXPECT_TRUE(!has_returned || (call_at(end).returned &&
                                  (end == followed.first_step || !call_at(end - 1).returned)));
    const bool is_answered =
        has_returned && holds_alternative<sim::Deliver>(run_.flow().action(end));
    EXPECT_TRUE(
        is_answered ||
        testing::Value(all,
                       testing::ContainsRegex(
                           "waits|is lost|is dropped|is held|on its way|has not taken|is ready")));
    ++counts_[is_answered ? "answered" : "unanswered"];
    for (const auto& [number, step] : trail.steps()) {
      if (step.cause && run_.flow().at(number).stopped == 0 &&
          trail.steps().at(step.cause->put_step).goroutine != step.goroutine)
        expect_same_item(step.cause->item, step.cause->put_step, number);
    }
  }

  debugger::LinePoint random_line() {
    for (;;) {
      const std::size_t step = 1 + random_() % timeline_.position();
      const debugger::RunLines::Step lines = run_.at(step);
      if (lines->has_code())
        return {step, static_cast<debugger::StopIndex>(
                          lines->first() + random_() % (1 + lines->last() - lines->first()))};
    }
  }

  void TearDown() override {
    for (const auto& [name, count] : counts_) RecordProperty(name, count);
  }

  sim::Timeline timeline_ = GetParam() % 2 == 0 ? scripted_run(GetParam()) : wild_run(GetParam());
  debugger::RunLines run_{timeline_, {}};
  std::mt19937_64 random_{GetParam()};
  std::map<std::string, int> counts_;
};

TEST_P(RandomStepping, FollowReachesTheAnswerOrANamedWaitOrLoss) {
  for (std::size_t step = 1; step <= timeline_.position() && !HasFailure(); ++step) {
    const std::optional<flow::Followed> begun = begun_at(run_.flow(), step);
    if (begun && begun->kind == flow::Followed::Kind::Call) expect_way_to_answer(*begun);
  }
  EXPECT_GT(counts_["answered"] + counts_["unanswered"], 0);
}

TEST_P(RandomStepping, AStackEndsAtACallTimerFaultOrStart) {
  using enum flow::CauseChain::Origin;
  for (int i = 0; i < 70 && !HasFailure(); ++i, ++counts_["stacks"]) {
    const debugger::LinePoint point = random_line();
    SCOPED_TRACE(text("step {}", point.step));
    const flow::CauseChain chain = stack_at(run_, point, nullptr);
    EXPECT_NE(chain.origin, TooFar);
    for (const flow::Hop& hop : chain.hops) {
      hop.item ? expect_same_item(*hop.item, hop.put_step, hop.take_step)
               : void(++counts_["wakeups"]);
    }
    // Only what a member does at its birth has no step behind it.
    const std::size_t oldest = chain.hops.empty() ? point.step : chain.hops.back().put_step;
    if (chain.origin_step == 0) {
      EXPECT_LT(oldest, 500U) << stack_text(run_, point, nullptr);
    } else if (chain.origin == Timer) {
      EXPECT_FALSE(holds_alternative<sim::Deliver>(run_.flow().action(chain.origin_step)));
    }
  }
}

TEST_P(RandomStepping, ARandomWalkMeetsNoDeadEndAndNoCodeOfTheSimulator) {
  debugger::LinePoint point = random_line();
  for (int press = 0; press < 200 && !HasFailure(); ++press) {
    const std::array moves{step_over(run_, point), step_into(run_, point), step_back(run_, point),
                           step_out(run_, point, nullptr)};
    SCOPED_TRACE(text("step {}, stop {}", point.step, point.stop));
    EXPECT_TRUE(std::ranges::any_of(
        moves, [](const debugger::LineMove& one) { return one.to.has_value(); }));
    for (const debugger::LineMove& move : moves) {
      EXPECT_TRUE(move.to ? move.to != point : !move.sentence.empty());
      if (!move.to) continue;
      const std::string& path =
          run_.at(move.to->step)->trace().place_of(move.to->stop).file->path();
      EXPECT_TRUE(!path.starts_with("core/sim/") || path.starts_with("core/sim/client/")) << path;
    }
    point = moves.at(random_() % 6 % 4).to.value_or(point);
  }
}

INSTANTIATE_TEST_SUITE_P(Seeds, RandomStepping, testing::Range<std::uint64_t>(0, 30));

}  // namespace
}  // namespace orrery::script
