// Tests the changed replay through What if? and `without`.
#include "base/text.h"
#include "replay/changed_replay.h"
#include "script/runs/run_file.h"
#include "tests/debugger/why/explained_run.h"

namespace orrery::explain::testing {
namespace {

// The script holds lanes and fires them by hand, so the default schedule would not repeat it.
TEST(ChangedReplays, WithoutAChangeTheReplayIsTheRun) {
  const ExplainedRun run = ExplainedRun::of_museum("B15-old-proof");
  ReplaySource source(run.timeline(), run.timeline().position(), false, false);
  source.advance(source.end());

  // Step 1 is no intervention, so naming it omits nothing.
  ChangedReplay replay(source, {.omitted = {1}}, source.end(), {});
  while (!replay.has_caught_up()) replay.follow();

  EXPECT_EQ(replay.world().digest(), run.timeline().world().digest());
}

TEST(WhatIf, AnEventWithOtherValuesIsAnotherResult) {
  ExplainedRun run("put a old");
  const std::size_t watch = run.timeline().position() + 1;
  run.run("watch a\ndel a\nsettle");

  EXPECT_THAT(run.notes(text("without {} --remedy=prev-kv", watch)),
              HasSubstr("receives DELETE a with other contents"));
}

TEST(WhatIf, AResponseThatComesAMomentLaterIsNotMissing) {
  ExplainedRun run("");
  const std::size_t move = run.timeline().position() + 1;
  run.run("move-leader n2\nrun 200ms\nput a 1 --endpoints=n2");

  EXPECT_THAT(run.notes(text("without {}", move)),
              AllOf(HasSubstr("Without"), Not(HasSubstr("no response"))));
}

TEST(WhatIf, TheSentenceNamesTheChangedOutcome) {
  ExplainedRun run("");
  const std::size_t partition = run.step_of("partition n1");
  run.run("put a 1 --endpoints=n1 &\nrun 8s");

  EXPECT_THAT(run.notes(text("without {}", partition)),
              HasSubstr("Without the partition, `put a 1 --endpoints=n1` succeeds.\n"));
  run.run("expect n2.value(\"a\") == \"1\"");
}

TEST(WhatIf, WithoutReplaysUpToTheCursorUnlessToldOtherwise) {
  ExplainedRun run("");
  const std::size_t crash = run.step_of("crash n3");
  const std::size_t middle = run.step_of("put a 1\nsettle");
  run.run("put b 1\nsettle");
  ExplainedRun whole = run;

  run.run(
      text("jump {}\nwithout {}\nexpect n3.exists(\"a\") and not n3.exists(\"b\")", middle, crash));
  whole.run(text("jump {}\nwithout {} --to-end\nexpect n3.exists(\"b\")", middle, crash));
}

TEST(WhatIf, ALeaseKeepsItsIdAndTheBranchCanBeSaved) {
  ExplainedRun run("");
  const std::size_t put = run.step_of("put a 1 --endpoints=n1 &");
  run.run("settle\nlease grant 60 --endpoints=n1\nput k v --lease=L1\nsettle");

  run.run(text("without {}\nsettle\nexpect n1.exists(\"k\") and not n1.exists(\"a\")", put));

  const auto loaded = script::replay("", script::record_all(run.timeline(), {}).value());
  ASSERT_TRUE(loaded) << loaded.error().detail;
  EXPECT_EQ(loaded->world().digest(), run.timeline().world().digest());
}

TEST(WhatIf, TheCommandOfTheFixBuildsTheBranchThatTheAnswerShows) {
  ExplainedRun run = ExplainedRun::of_museum("A1-lost-delete");
  const sim::Timeline buggy = run.timeline();
  const Counterfactual fix = run.why("violation").with_fix.value();
  const sim::Timeline shown = with_branch(buggy, fix);

  run.run(fix.command);

  EXPECT_EQ(fix.sentence, "With the fix, watch `late` receives DELETE k1 at revision 7.");
  EXPECT_EQ(run.timeline().world().digest(), shown.world().digest());
  EXPECT_TRUE(script::replay("", script::record_all(run.timeline(), {}).value()));
  EXPECT_THAT(compare_outcomes(buggy, shown), HasSubstr("In main, watch `late` never receives"));
  EXPECT_EQ(compare_outcomes(buggy, buggy), "");
  // The fix is a step of its own.
  EXPECT_EQ(matching_position(buggy, fix.fork, shown), fix.fork);
  EXPECT_EQ(matching_position(buggy, fix.fork + 1, shown), fix.fork + 2);
}

TEST(WhatIf, MistakesGetErrors) {
  ExplainedRun run("");

  EXPECT_THAT(run.error("without 3"), HasSubstr("is not an injected fault"));
  EXPECT_THAT(run.error("without 99999"), HasSubstr("expected a step number from 1 to"));
  EXPECT_THAT(run.error("without 3 --fix=all"), HasSubstr("nothing to fix"));
  run.run("rule persist_vote off");
  EXPECT_THAT(run.error("without 3 --fix=other"), HasSubstr("(persist_vote)"));
}

}  // namespace
}  // namespace orrery::explain::testing
