// Tests that a trial checks each step, checks the members' stores on request, and matches the world that a script
// builds.
#include "script/console/interpreter.h"
#include "script/language/script.h"
#include "tests/tools/fuzz/fuzz_fixture.h"
#include "tools/fuzz/invariant_checked_run.h"
#include "tools/fuzz/scenario_player.h"

namespace orrery::fuzz {
namespace {

using namespace testing;

// etcd #6558: members delete a lease's keys in different orders, at the same revision.
TEST(CheckedRun, DifferencesOfStoresShowWhenItLooks) {
  sim::WorldConfig config;
  config.bugs.assign(3, {server::Bug::LeaseRevokeUnsorted});
  CheckedRun trial = played(config, {{2'000, "c1 lease grant 60"}});
  const auto& leases = trial.world().member(1).running().lessor.leases();
  ASSERT_EQ(leases.size(), 1U);
  const std::string lease = text("{:x}", leases.begin()->first.value());
  std::vector<std::string> lines;
  for (int key = 1; key <= 5; ++key) lines.push_back(text("c1 put k{} v --lease={}", key, lease));
  lines.push_back("c1 lease revoke " + lease);
  for (const std::string& line : lines) {
    const auto action = lang::parse_any_action(line, trial.world());
    ASSERT_TRUE(action && trial.perform(*action)) << line;
    for (int i = 0; i < 500; ++i) trial.perform(*trial.world().next());
  }
  ASSERT_FALSE(trial.found()) << trial.found()->sentence;
  trial.look();
  ASSERT_TRUE(trial.found());
  EXPECT_EQ(trial.found()->invariant, "MembersAgree");
  EXPECT_TRUE(trial.found_at_rest()) << "no single step broke it";
}

TEST(ClusterLine, MakesTheWorldOfTheFuzz) {
  FuzzOptions options;
  options.release = "v3.6";
  std::size_t compared = 0;
  for (std::uint64_t seed = 1; seed <= 30; ++seed) {
    const auto config = config_of(options, seed);
    ASSERT_TRUE(config);
    lang::Interpreter stepping;
    const auto script = lang::read_script("one line", cluster_line(options, *config) + "\n");
    ASSERT_TRUE(script);
    ASSERT_FALSE(stepping.execute(script->blocks.front().commands.front()).error);
    const server::Settings settings = stepping.world().config().settings;
    EXPECT_EQ(settings, config->settings) << cluster_line(options, *config);
    EXPECT_EQ(stepping.world().config().members, config->members);
    if (settings.checks.compactions_every != Nanos(0)) ++compared;
  }
  EXPECT_GT(compared, 0U) << "in some worlds members compare what compactions have left";
}

TEST(Shrink, LeavesNoWaitThatCouldBeHalved) {
  for (const char* bug : {"auth_ops_skip_ci_save", "defrag_commit_skips_hook"}) {
    const Fuzzer fuzzer = fuzzed(with(bug, 200'000), 4);
    ASSERT_TRUE(fuzzer.found()) << bug;
    const FuzzScenario story = shrink(story_of(fuzzer.trial()), 500'000);
    for (std::size_t i = 0; i < story.items.size(); ++i) {
      std::vector<StoryItem> items = story.items;
      auto* stretch = get_if<DefaultSteps>(&items[i]);
      if (stretch == nullptr || stretch->steps < 2) continue;
      stretch->steps /= 2;
      const auto told = ScenarioPlayer(story, items, {}).told();
      EXPECT_TRUE(!told || size_of(*told) >= size_of(story)) << bug << ", item " << i;
    }
  }
}

}  // namespace
}  // namespace orrery::fuzz
