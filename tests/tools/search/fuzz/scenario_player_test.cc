// Tests that scenario lines are played as the console plays their text, and that the checks report what they should.
#include "search/fuzz/scenario_player.h"

#include "base/strings/split.h"
#include "base/switches/bugs.h"
#include "base/text.h"
#include "datadir/disk_archive.h"
#include "script/console/interpreter.h"
#include "script/console/release_options.h"
#include "script/console/syntax/parser.h"
#include "search/fuzz/scenario_generator.h"
#include "tests/tools/search/fuzz/fuzz_fixture.h"

namespace orrery::fuzz {
namespace {

using namespace testing;

ScenarioLine settle_line() {
  return {.wait = {WaitKind::Settled}, .limit = kSettleLimit};
}

ScenarioLine request_line(std::string command) {
  return {.command = std::move(command), .limit = millis(20)};
}

// The text of each line, or "-" if it was skipped.
std::vector<std::string> play_all(CheckedRun& run, const std::vector<ScenarioLine>& lines) {
  ScenarioPlayer player;
  std::vector<std::string> out;
  for (const ScenarioLine& line : lines) {
    const auto played = player.play(run, line);
    out.push_back(played ? played->text : "-");
  }
  return out;
}

TEST(ScenarioPlayer, FillsInEachLineFromTheCurrentState) {
  CheckedRun run{sim::WorldConfig{}};
  const std::vector<std::string> played =
      play_all(run, {settle_line(),
                     request_line("put a $value"),
                     request_line("compact $rev"),
                     request_line("lease revoke $lease0"),
                     {.command = "heal"},
                     {.command = "partition n3"},
                     request_line("put a $value --endpoints=n3"),
                     {.wait = {WaitKind::Commit, 3}, .limit = millis(50)},
                     {.command = "crash n3"},
                     {.command = "crash n3"}});
  const std::vector<std::string> expected{
      "settle", "put a 1",  "compact 2", "-", "-", "partition n3", "put a 3 --endpoints=n3 &",
      "-",      "crash n3", "-"};
  EXPECT_EQ(played, expected);
}

TEST(ScenarioPlayer, AWaitThatTimesOutLeavesTheWorldUnchanged) {
  CheckedRun run{sim::WorldConfig{}};
  play_all(run, {settle_line()});
  const Digest before = run.world().digest();
  play_all(run, {{.wait = {WaitKind::Elected}, .limit = seconds(1)}});
  EXPECT_EQ(run.world().digest(), before);
}

// The generator's scenarios become finds by an invariant that stops them after a number of steps.
TEST(ScenarioPlayer, PlayingAScenarioReachesTheSameStateAsRunningItsScriptInTheConsole) {
  FuzzOptions options;
  options.invariants = own_invariant("steps < 700");
  std::size_t lines = 0;
  for (std::uint64_t attempt = 0; attempt < 30; ++attempt) {
    ScenarioPlayer player;
    auto find = ScenarioGenerator(options, 1, attempt, player).generate();
    if (!find) continue;
    find->scenario.lines.pop_back();
    lines += find->scenario.lines.size();
    const std::string script =
        script::cluster_line(find->scenario.config) + "\n" + text_of(find->scenario);
    script::Interpreter console;
    for (const std::string_view line : lines_in(script)) {
      ASSERT_FALSE(console.execute(script::parse_command_text("", line).value()).error)
          << line << " in\n"
          << script;
    }
    EXPECT_EQ(console.world().digest(), timeline_of(*find).world().digest()) << script;
  }
  EXPECT_GT(lines, 200U);
}

// etcd #6558: members delete a lease's keys in different orders, at the same revision.
TEST(CheckedRun, DivergentStoresAreFoundByTheFinalCheck) {
  sim::WorldConfig config;
  config.bugs.assign(3, {server::Bug::LeaseRevokeUnsorted});
  CheckedRun run(config);
  play_all(run, {settle_line(), request_line("lease grant 60")});
  for (int key = 1; key <= 5; ++key)
    play_all(run, {request_line(text("put k{} v --lease=$lease0", key))});
  play_all(run,
           {request_line("lease revoke $lease0"), {.wait = {WaitKind::Time}, .limit = millis(10)}});
  ASSERT_FALSE(run.found()) << run.found()->sentence;
  run.check_at_rest();
  ASSERT_TRUE(run.found());
  EXPECT_EQ(run.found()->invariant, "MembersAgree");
}

TEST(CheckedRun, LackOfProgressIsAViolationOnlyWhileAMajorityIsUp) {
  const sim::WorldConfig config = config_of(without_rule("election_timeout"), 1).value();
  CheckedRun whole(config);
  CheckedRun minority(config);
  play_all(whole, {settle_line()});
  play_all(minority, {{.command = "crash n1"}, {.command = "crash n2"}, settle_line()});
  ASSERT_TRUE(whole.found());
  EXPECT_EQ(whole.found()->invariant, "Progress");
  EXPECT_FALSE(minority.found());
}

TEST(CheckedRun, AMemberRestartedWithCorruptMetaPagesIsReportedAsAPanic) {
  CheckedRun run{sim::WorldConfig{}};
  for (int i = 0; i < 500; ++i) ASSERT_TRUE(run.perform(*run.world().next()));
  ASSERT_TRUE(run.perform(sim::Crash{3, {}}));
  disk::Disk disk = run.world().member(3).disk();
  // The first byte of either meta page's magic number.
  for (const std::uint64_t at : {16U, 4096U + 16U}) {
    ASSERT_TRUE(disk.flip_bit("member/snap/db", at, 0));
  }
  ASSERT_TRUE(run.perform(sim::Install{.member = 3, .archive = datadir::Archive(disk)}));

  run.perform(sim::Restart{3});

  ASSERT_TRUE(run.found());
  EXPECT_EQ(run.found()->invariant, "NobodyPanics") << run.found()->sentence;
}

}  // namespace
}  // namespace orrery::fuzz
