#include "script/runs/run_file.h"

#include <gtest/gtest.h>

#include "script/console/interpreter.h"
#include "script/console/syntax/parser.h"

namespace orrery::script {
namespace {

sim::Timeline played(std::string_view lines) {
  Interpreter interpreter;
  for (const SourceLine& line : lines_of("t.crank", lines)) {
    const auto command = parse_command(line);
    EXPECT_TRUE(command) << command.error().detail;
    const Outcome outcome = interpreter.execute(*command);
    EXPECT_FALSE(outcome.error) << outcome.error->detail;
  }
  return interpreter.timeline();
}

constexpr std::string_view kStory =
    "cluster 3 --seed 5\nuntil leader != none within 5s\nput hello world1\n"
    "txn if ver(\"x y\") = \"0\" then put \"x y\" \"1\\n2\"; get hello\n"
    "watch hello --rev=1 -w json &\nas c2: del hello\ncrash n2 keep torn 2\nput a b --endpoints "
    "n1\n"
    "restart n2\nsettle\nprogress w1\ncancel w1";

TEST(RunFile, ReplayReproducesTheSimulationStateAndSavesAnIdenticalFile) {
  const sim::Timeline timeline = played(kStory);
  const std::string text = to_text(record(timeline));

  const auto run = read_run("a.orrery", text);
  ASSERT_TRUE(run) << run.error().detail;
  const auto again = replay("a.orrery", *run);

  ASSERT_TRUE(again) << again.error().detail;
  EXPECT_EQ(again->world().digest(), timeline.world().digest());
  EXPECT_EQ(again->world(), timeline.world());
  EXPECT_EQ(to_text(record(*again)), text);
}

TEST(RunFile, RecordsEachCommandWithItsActionsAndCollapsesRunsOfDefaultSteps) {
  const std::string text =
      to_text(record(played("cluster 3 --seed 1\nuntil leader != none\n"
                            "put hello world1 &")));

  EXPECT_NE(text.find("set seed 1\nset members 3\nset version v3.6\n"), std::string::npos) << text;
  EXPECT_NE(text.find("\n> until leader != none\n  next x"), std::string::npos) << text;
  EXPECT_NE(text.find("\n> put hello world1 &\n  c1 put hello world1  "), std::string::npos)
      << text;
}

TEST(RunFile, RecordsAndReplaysTheBugsEnabledOnEachMember) {
  const sim::Timeline timeline = played(
      "cluster 3 --preset mixed-3.2-3.3 --compaction-batch-limit 5\nuntil leader != none within "
      "5s\n"
      "crash n2\nrestart n2 --bug none\nsettle");
  const std::string text = to_text(record(timeline));
  EXPECT_NE(text.find("set quirk n3 auth_ops_skip_ci_save,apply_checks_lease_perm,"),
            std::string::npos)
      << text;
  EXPECT_NE(text.find("  restart n2 quirks none  "), std::string::npos) << text;

  const auto run = read_run("a.orrery", text);
  ASSERT_TRUE(run) << run.error().detail;
  const auto again = replay("a.orrery", *run);

  ASSERT_TRUE(again) << again.error().detail;
  EXPECT_EQ(again->world(), timeline.world());
  EXPECT_EQ(to_text(record(*again)), text);
}

// What `orrery etcd` and `orrery serve` can be told.
TEST(RunFile, StoresTheSettingsOfTheApiServersFlags) {
  sim::WorldConfig config;
  config.settings.users.jwt_tokens = true;
  config.settings.users.token_ttl = 17;
  config.settings.members.strict_reconfig = false;
  config.settings.users.bcrypt_cost = 5;
  config.settings.raft.election_ticks = 7;
  config.settings.compaction.keep_revisions = 9;
  const SavedRun run = record(sim::Timeline(config));

  const auto again = replay("file", run);

  ASSERT_TRUE(again) << again.error().detail;
  EXPECT_EQ(again->config().settings, config.settings);
  for (const Setting& invalid : {Setting{"jwt-tokens", "2"}, Setting{"strict-reconfig", "yes"},
                                 Setting{"election-ticks", "x"}, Setting{"bcrypt-cost", ""}}) {
    SavedRun broken = run;
    broken.configuration.push_back(invalid);
    EXPECT_FALSE(replay("file", broken)) << invalid.name;
  }
}

TEST(RunFile, NamesTheFirstLineWhoseDigestDiffers) {
  const std::string text = to_text(record(played(kStory)));
  const auto lines = lines_of("a.orrery", text);
  std::size_t altered = 0;
  for (const SourceLine& line : lines) {
    if (!line.text.starts_with("  ")) continue;
    ++altered;
    // Any hexadecimal digit of the digest, changed.
    std::string other = text;
    const std::size_t at = other.find(line.text + "\n") + line.text.size() - 1;
    other[at] = other[at] == '0' ? '1' : '0';
    const auto run = read_run("a.orrery", other);
    ASSERT_TRUE(run) << run.error().detail;

    const auto again = replay("a.orrery", *run);

    ASSERT_FALSE(again) << line.text;
    const auto place = place_of(again.error());
    ASSERT_TRUE(place) << again.error().detail;
    EXPECT_EQ(place->line, line.number) << again.error().detail;
    EXPECT_EQ(exit_status(again.error()), 1);
  }
  EXPECT_GT(altered, 10U);
}

// Before, a program's member had something else beside what the program shows, from its first crash on.
TEST(RunFile, AnOlderRunOfAnExternalNodeHasItsDigestsCheckedOnlyUpToTheFirstCrash) {
  sim::WorldConfig config;
  config.members = 1;
  config.program = "whoever";
  sim::Timeline timeline(config);
  ASSERT_TRUE(timeline.perform(sim::Reply{.member = 1, .said = "[]"}));
  ASSERT_TRUE(timeline.perform(sim::Crash{.member = 1, .survivors = {}}));
  ASSERT_TRUE(timeline.perform(sim::Restart{.member = 1}));
  SavedRun run = record(timeline);
  ASSERT_EQ(run.commands.front().actions.size(), 3U);
  EXPECT_TRUE(replay("new", run));
  for (std::size_t i = 1; i < 3; ++i) ++run.commands.front().actions[i].digest;
  EXPECT_FALSE(replay("new", run));

  run.schedule = 1;

  EXPECT_TRUE(replay("older", run));
  ++run.commands.front().actions[0].digest;
  EXPECT_FALSE(replay("older", run));
}

TEST(RunFile, ReplayFailsAtAnImpossibleActionAndQuotesItsLine) {
  std::string text = to_text(record(played("cluster 3 --seed 1\nuntil leader != none\nput a b &")));
  text.replace(text.find("c1 put a b  "), 10, "restart n1");
  const auto run = read_run("a.orrery", text);
  ASSERT_TRUE(run) << run.error().detail;

  const auto again = replay("a.orrery", *run);

  ASSERT_FALSE(again);
  EXPECT_NE(
      again.error().detail.find(
          "the replay diverges from the saved run at the line \"restart n1\": n1 is already up"),
      std::string::npos)
      << again.error().detail;
}

TEST(RunFile, ABranchIsSavedWithTheStepsItSharesWithItsParentBranches) {
  const sim::Timeline timeline = played(
      "cluster 3 --seed 1\nuntil leader != none\nsettle\nmark here\nput a 1\njump here\nput a 2\n"
      "settle\nback 2\nput a 3\nsettle");
  ASSERT_EQ(timeline.branches().size(), 3U);

  const auto again = replay("a.orrery", record(timeline));

  ASSERT_TRUE(again) << again.error().detail;
  EXPECT_EQ(again->world().digest(), timeline.world().digest());
}

TEST(RunFile, ReplayRejectsAnUnknownSetting) {
  SavedRun run = record(played("cluster 3"));
  run.configuration.push_back({"gravity", "9"});

  const auto again = replay("a.orrery", run);

  ASSERT_FALSE(again);
  EXPECT_EQ(again.error().detail,
            "a.orrery:1:1: the saved run's line `set gravity 9` has an unknown setting or an "
            "invalid value");
}

}  // namespace
}  // namespace orrery::script
