// Tests shrinking a failing run and writing it as a readable script.
#include "search/fuzz/script_writer.h"
#include "search/fuzz/shrink.h"
#include "tests/tools/search/fuzz/fuzz_fixture.h"

namespace orrery::fuzz {
namespace {

using namespace testing;

constexpr std::uint64_t kEnoughSteps = 500'000;

std::string shrunk_script(ScenarioRecorder recorder) {
  const auto find = recorder.finish();
  return find ? write_script(shrink(*find, kEnoughSteps)).script : "no invariant is violated";
}

TEST(Script, AShrunkFailureViolatesTheSameInvariantInAFewHighLevelCommands) {
  for (const char* bug : {"auth_ops_skip_ci_save", "compact_drops_tombstone_at_rev"}) {
    const FuzzFind find = first_find(with_bug(bug), 20).value();

    const FuzzFind shrunk = shrink(find, kEnoughSteps);

    EXPECT_EQ(shrunk.violation.invariant, find.violation.invariant);
    EXPECT_EQ(shrunk.scenario.config.members, 1U);
    const WrittenScript written = write_script(shrunk);
    EXPECT_TRUE(written.is_checked) << written.script;
    EXPECT_LE(written.lines, 5U) << written.script;
    for (const char* machine : {"\nstep ", "perform ", "as c"}) {
      EXPECT_EQ(written.script.find(machine), std::string::npos) << written.script;
    }
  }
}

TEST(Script, AShrunkScriptEndsWithTheHarmThatAClientSees) {
  const FuzzFind find = first_find(with_bug("compact_drops_tombstone_at_rev"), 20).value();

  const std::string script = write_script(shrink(find, kEnoughSteps)).script;

  EXPECT_NE(script.find("# What a client sees. In a correct cluster, late.revisions == [3].\n"),
            std::string::npos)
      << script;
  EXPECT_TRUE(script.ends_with("\nexpect late.revisions == []\n")) << script;
}

// Only the flag makes the last request delete a key. The clients, members and seed do not matter.
TEST(Script, ShrinkingARecordedRunKeepsOnlyWhatViolatesTheInvariant) {
  sim::WorldConfig config;
  config.seed = 7;
  EXPECT_EQ(shrunk_script(recorded(config,
                                   {{300, "c1 put x1 1 --endpoints=n1"},
                                    {300, "c2 put x2 2 --endpoints=n1"},
                                    {300, "c3 del x --prefix --endpoints=n1"}},
                                   own_invariant("n1.rev < 4 or n1.keys > 0"))),
            R"(# always: n1.rev < 4 or n1.keys > 0 does not hold
cluster 1
repeat 2 put x1 1
del x --prefix
always --violated own1: n1.rev < 4 or n1.keys > 0
expect not (n1.rev < 4 or n1.keys > 0)
)");
}

TEST(Script, TheGeneratedScriptsCommentNamesTheMembersThatAreDownAtTheEnd) {
  const std::string script = shrunk_script(
      recorded(sim::WorldConfig{}, {{300, "crash n3 keep all"}, {1'000, "c1 put k1 1"}},
               own_invariant("not (n3.status == down and n1.rev > 1)")));
  EXPECT_NE(script.find(" leads, n3 is down.\ncluster 3\ncrash n3\n"), std::string::npos) << script;
}

TEST(Script, TheGeneratedScriptNotesWhenItDoesNotReproduceTheViolation) {
  FuzzFind find = first_find(with_bug("auth_ops_skip_ci_save"), 20).value();
  find.scenario.config.bugs.clear();
  const WrittenScript written = write_script(find);
  EXPECT_FALSE(written.is_checked);
  EXPECT_NE(written.script.find("does not reproduce"), std::string::npos);
}

TEST(Shrink, TheResultDependsOnlyOnTheFailingScenarioAndTheStepBudget) {
  const FuzzFind find = first_find(without_rule("election_restriction"), 20).value();
  const auto shrunk = [&](std::uint64_t budget) { return shrink(find, budget).scenario; };
  EXPECT_EQ(text_of(shrunk(0)), text_of(find.scenario));
  EXPECT_EQ(text_of(shrunk(10'000)), text_of(shrunk(10'000)));
  EXPECT_LT(shrunk(60'000).lines.size(), find.scenario.lines.size());
}

TEST(Shrink, EndsWhenTheCallerCancels) {
  const FuzzFind find = first_find(with_bug("auth_ops_skip_ci_save"), 20).value();
  const ProgressCallback cancels{.go_on = [](std::uint64_t, std::uint64_t) { return false; }};
  EXPECT_EQ(text_of(shrink(find, kEnoughSteps, cancels).scenario), text_of(find.scenario));
}

}  // namespace
}  // namespace orrery::fuzz
