// Tests shrinking a failing run and writing it as a readable script.
#include "script/language/script.h"

#include <algorithm>

#include "script/console/interpreter.h"
#include "tests/tools/fuzz/fuzz_fixture.h"
#include "tools/fuzz/schedule_normalization.h"
#include "tools/fuzz/script_writer.h"
#include "tools/fuzz/shrink.h"

namespace orrery::fuzz {
namespace {

using namespace testing;

// What stopped the script; empty = it holds to its end.
std::string stopped_by(const std::string& script) {
  const auto read = lang::read_script("shrunk.crank", script);
  if (!read) return read.error().detail;
  lang::Interpreter stepping;
  std::string last = "nothing stands in it";
  for (const lang::ScriptBlock& block : read->blocks) {
    for (const lang::Command& command : block.commands) {
      const lang::Outcome outcome = stepping.execute(command);
      if (outcome.error) return outcome.error->detail;
      last = lang::arguments_of(command.body, "expect") != nullptr ? "" : "it expects nothing";
    }
  }
  return last;
}

InvariantFilter own(const char* words) {
  InvariantFilter out;
  out.own.push_back(*lang::parse_invariant(words));
  return out;
}

std::string script_of(const CheckedRun& trial, const std::string& cluster) {
  if (!trial.found()) return "no claim is broken";
  const FuzzScenario story = story_of(trial);
  return write_script(story, cluster, 500'000).script;
}

TEST(Script, AShrunkRunBreaksTheSameInvariant) {
  for (const char* bug : {"auth_ops_skip_ci_save", "mvcc_restore_ignores_lone_tombstone"}) {
    const FuzzOptions options = with(bug, 200'000);
    const Fuzzer fuzzer = fuzzed(options, 2);
    ASSERT_TRUE(fuzzer.found());
    const FuzzScenario whole = story_of(fuzzer.trial());
    ASSERT_EQ(length_of(whole), fuzzer.steps());

    const FuzzScenario story = shrink(whole, 500'000);

    EXPECT_EQ(story.found.invariant, fuzzer.found()->invariant);
    EXPECT_LT(length_of(story), length_of(whole) / 2);
    const WrittenScript written = write_script(story, cluster_line(options, story.config), 500'000);
    EXPECT_EQ(stopped_by(written.script), "") << written.script;
    EXPECT_LE(written.lines, story.items.size()) << written.script;
  }
}

// No counted steps, no actions by name, no client where anybody will do.
TEST(Script, IsWrittenAsAPersonWould) {
  const FuzzOptions options = with("auth_ops_skip_ci_save", 10'000);
  const Fuzzer fuzzer = fuzzed(options, 2);
  ASSERT_TRUE(fuzzer.found());
  const FuzzScenario story = shrink(story_of(fuzzer.trial()), 500'000);
  const WrittenScript written = write_script(story, cluster_line(options, story.config), 500'000);
  for (const char* machine : {"step phase", "perform ", "as c", " &"}) {
    EXPECT_EQ(written.script.find(machine), std::string::npos) << written.script;
  }
  EXPECT_LE(written.lines, 4U) << written.script;
}

// The third revision needs the flag that deletes more than one key. Who asks whom does not matter, nor does the seed.
TEST(Script, KeepsOfALineWhatTheInvariantNeeds) {
  sim::WorldConfig config;
  config.seed = 7;
  const CheckedRun trial = played(config,
                                  {{300, "c1 put x1 1 --endpoints=n1"},
                                   {300, "c2 put x2 2 --endpoints=n2"},
                                   {300, "c3 del x --prefix --endpoints=n3"}},
                                  own("all m: m.rev < 4"));
  EXPECT_EQ(script_of(trial, "cluster 3 --seed 7"), R"(# always: all m: m.rev < 4 does not hold
# At the end n3 leads.
cluster 3
put x1 1
put x2 2
del x --prefix
expect not (all m: m.rev < 4)
)");
}

TEST(Script, GivesNamesToWhatHadNumbers) {
  sim::WorldConfig config;
  config.members = 1;
  const CheckedRun trial = played(config,
                                  {{100, "c1 put k3 1 --endpoints=n1"},
                                   {100, "c2 put k17 2 --endpoints=n1"},
                                   {100, "c1 put k3 3 --endpoints=n1"}},
                                  own("n1.rev < 4"));
  EXPECT_EQ(script_of(trial, "cluster 1"), R"(# always: n1.rev < 4 does not hold
cluster 1
put a 1
put b 2
put a 3
expect not (n1.rev < 4)
)");
}

TEST(Script, SaysWhoIsDownAtTheEnd) {
  const CheckedRun trial =
      played(sim::WorldConfig{}, {{300, "crash n3 keep all"}, {3'000, "c1 put k1 1"}},
             own("not (n3.status == down and n1.rev > 1)"));
  const std::string script = script_of(trial, "cluster 3");
  EXPECT_NE(script.find(" leads, n3 is down.\ncluster 3\ncrash n3\n"), std::string::npos) << script;
}

TEST(ScheduleNormalizer, IsARunOfOneMemberInWhichNobodyPlays) {
  FuzzOptions options = with("auth_ops_skip_ci_save", 10'000);
  options.members = 3;
  const Fuzzer fuzzer = fuzzed(options, 3);
  ASSERT_TRUE(fuzzer.found());
  const FuzzScenario story = normalize_schedule(story_of(fuzzer.trial()), 500'000, {});
  EXPECT_EQ(story.config.members, 1U);
  for (const StoryItem& item : story.items) {
    const auto* action = get_if<sim::Action>(&item);
    if (action == nullptr) continue;
    EXPECT_EQ(sim::to_text(*action).find("monkey"), std::string::npos);
  }
}

// Each try costs as many steps as it takes.
TEST(Shrink, TriesNoMoreThanItMay) {
  const Fuzzer fuzzer = fuzzed(with("auth_ops_skip_ci_save", 10'000), 2);
  ASSERT_TRUE(fuzzer.found());
  const FuzzScenario whole = story_of(fuzzer.trial());
  EXPECT_EQ(shrink(whole, 0).items, whole.items);
  EXPECT_GT(length_of(shrink(whole, 200)), length_of(shrink(whole, 500'000)));
}

TEST(Shrink, EndsWhenNobodyWaitsAnyMore) {
  const Fuzzer fuzzer = fuzzed(with("auth_ops_skip_ci_save", 10'000), 2);
  ASSERT_TRUE(fuzzer.found());
  std::uint64_t asked = 0;
  const ProgressCallback none{.go_on =
                                  [](void* count, std::uint64_t, std::uint64_t) {
                                    ++*static_cast<std::uint64_t*>(count);
                                    return false;
                                  },
                              .whose = &asked};
  const FuzzScenario whole = story_of(fuzzer.trial(), none);
  EXPECT_EQ(asked, fuzzer.steps()) << "it is asked at each step, and goes on all the same";
  EXPECT_EQ(shrink(whole, 500'000, none).items, whole.items);
}

}  // namespace
}  // namespace orrery::fuzz
