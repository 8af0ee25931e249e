// Tests the processes of external nodes: which gets a request, which has its history replayed, and how failures are
// reported.
#include "own_raft/node_runner/node_process_pool.h"

#include <array>
#include <string>
#include <utility>

#include <gtest/gtest.h>

#include "platform/sandbox/seccomp_filter.h"
#include "sim/external_node/determinism_check.h"

namespace orrery::node_runner {
namespace {

using external_node::difference;

sim::World world_of(const std::string& script, std::uint32_t members = 1) {
  sim::WorldConfig config;
  config.members = members;
  config.program = "/bin/sh -c '" + script + "'";
  return sim::World(config);
}

// As the world goes on by itself.
void go_on(sim::World& world, const NodeProcessPool& node_pool, int steps) {
  ASSERT_TRUE(node_pool.programs().settle(world));
  for (int i = 0; i < steps; ++i) {
    const auto next = world.next();
    if (!next) return;
    ASSERT_TRUE(world.perform(*next));
    ASSERT_TRUE(node_pool.programs().settle(world));
  }
}

class NodeProcessPoolTest : public ::testing::Test {
 protected:
  void SetUp() override {
    if (!platform::why_not_sandboxed().empty()) GTEST_SKIP() << platform::why_not_sandboxed();
  }
};

TEST_F(NodeProcessPoolTest, RunsAProcessForEveryMember) {
  sim::World world =
      world_of(R"(while read -r e; do echo "[{\"set\": \"a\", \"ms\": 5}]"; done)", 3);
  const NodeProcessPool node_pool;

  go_on(world, node_pool, 6);

  EXPECT_EQ(world.awaited_program(), 0U);
  EXPECT_EQ(world.member(3).program()->event_count, 3U);
}

TEST_F(NodeProcessPoolTest, ReplaysEventsToAProcessAfterTimeTravel) {
  sim::World world = world_of(R"(while read -r e; do echo "[{\"set\": \"a\", \"ms\": 5}]"; done)");
  const NodeProcessPool node_pool;
  go_on(world, node_pool, 2);
  sim::World then = world;
  go_on(world, node_pool, 5);

  go_on(then, node_pool, 5);

  EXPECT_TRUE(then.member(1).up());
  EXPECT_EQ(then.digest(), world.digest());
}

TEST_F(NodeProcessPoolTest, ANondeterministicReplyPanicsTheMemberWithBothReplies) {
  sim::World world = world_of(
      R"(n=0; while read -r e; do n=$((n+1)); echo "[{\"set\": \"a\", \"ms\": 5}, {\"note\": \"$n\"}]"; done)");
  const NodeProcessPool node_pool;
  go_on(world, node_pool, 2);
  sim::World then = world;
  go_on(world, node_pool, 1);

  go_on(then, node_pool, 1);

  EXPECT_EQ(then.member(1).panic_text(),
            "n1, event 1: the program is not deterministic: it first replied {\"note\":\"1\"}, and "
            "on replay {\"note\":\"5\"}. Only a number differs. Look for a random number, a clock "
            "other than `now`, or a counter that `start` does not reset. If you edited the program "
            "during this run, use `rerun`");
}

TEST_F(NodeProcessPoolTest, ReportsHowAProgramEnded) {
  sim::World world = world_of("read -r e; echo oops >&2; exit 4");
  const NodeProcessPool node_pool;

  go_on(world, node_pool, 1);

  EXPECT_EQ(world.member(1).panic_text(),
            "n1's program exited while handling event 1 (exit status 4): oops");
  EXPECT_EQ(server::original_panic_text(world.member(1).panic_text()),
            "n1 ended in event 1 (exit status 4): oops");
}

TEST_F(NodeProcessPoolTest, ReportsAMissingProgram) {
  sim::WorldConfig config;
  config.members = 1;
  config.program = "no-such-program-here node.py";
  sim::World world(config);

  const auto done = NodeProcessPool().programs().settle(world);

  ASSERT_FALSE(done);
  EXPECT_EQ(done.error().detail, "no-such-program-here: there is no such program");
}

TEST(Answers, AreEqualWhateverTheOrderOfMessagesAndKeys) {
  constexpr std::array<std::pair<const char*, const char*>, 3> kSame{{
      {R"([{"send": 1, "to": ["n2", "n3"]}])",
       R"([{"to": "n3", "send": 1}, {"send": 1, "to": "n2"}])"},
      {R"([{"save": {"a": 1, "b": 2}}])", R"([{"save": {"b": 2, "a": 1}}])"},
      {"[]", "[ ]"},
  }};
  for (const auto& [before, now] : kSame) EXPECT_EQ(difference(before, now), "") << now;
}

TEST(Answers, ADifferenceSuggestsItsLikelyCause) {
  constexpr std::array<std::array<const char*, 3>, 3> kDifferent{{
      {R"([{"send": ["n1", "n2"], "to": "n3"}])", R"([{"send": ["n2", "n1"], "to": "n3"}])",
       "the program is not deterministic: it first replied "
       R"({"send":["n1","n2"],"to":"n3"}, and on replay {"send":["n2","n1"],"to":"n3"}. )"
       "Only the order differs, which suggests iteration over a set or a map. Sort its "
       "elements"},
      {R"([{"set": "a", "ms": 151}])", R"([{"set": "a", "ms": 170}])",
       "the program is not deterministic: it first replied "
       R"({"ms":151,"set":"a"}, and on replay {"ms":170,"set":"a"}. )"
       "Only a number differs. Look for a random number, a clock other than `now`, or a counter "
       "that `start` does not reset"},
      {R"([{"note": "a"}])", "[]",
       "the program is not deterministic: it first replied "
       R"({"note":"a"}, and on replay nothing more. )"
       "Look for a random number, a clock, iteration over a set, or state from "
       "before `start`"},
  }};
  for (const auto& [before, now, expected] : kDifferent)
    EXPECT_EQ(difference(before, now), expected);
}

TEST(Answers, ACommandLineIsSplitAsAShellDoes) {
  EXPECT_EQ(split_command(R"(python3 'my node.py' --x "a b"c)"),
            (std::vector<std::string>{"python3", "my node.py", "--x", "a bc"}));
}

}  // namespace
}  // namespace orrery::node_runner
