// Tests that the fuzzer finds known bugs, reports nothing without one, and gives replayable results.
// tests/bench/fuzzer.py measures it on all bugs and rules.
#include "search/fuzz/fuzzer.h"

#include <gtest/gtest.h>

#include "script/console/violation_log.h"
#include "script/runs/run_file.h"
#include "script/runs/saved_run.h"
#include "search/fuzz/scenario_player.h"
#include "search/fuzz/script_writer.h"
#include "search/fuzz/shrink.h"
#include "tests/tools/search/fuzz/fuzz_fixture.h"

namespace orrery::fuzz {
namespace {

using namespace testing;

TEST(Fuzz, SelectedBugsAreCaughtByTheExpectedInvariants) {
  for (const auto& [bug, invariant] : {std::pair{"auth_ops_skip_ci_save", "CiCoupled"},
                                       {"compact_drops_tombstone_at_rev", "WatchResumable"},
                                       {"progress_for_future_watch", "WatchBookmarkable"},
                                       {"readindex_before_term_commit", "LinearizableReads"}}) {
    const auto find = first_find(with_bug(bug), 40);
    ASSERT_TRUE(find) << bug;
    EXPECT_EQ(find->violation.invariant, invariant) << find->violation.sentence;
  }
}

// The first seed only saves time. `orrery fuzz --without commit_own_term` tells the best one for a changed generator.
TEST(Fuzz, ReproducesRaftFigure8WhenTheCommitOwnTermRuleIsOff) {
  const auto find = first_find(without_rule("commit_own_term"), 400, 44);
  ASSERT_TRUE(find);
  EXPECT_EQ(find->violation.invariant, "Leader Completeness");
}

// The first seed only saves time here too.
TEST(Fuzz, FindsTheStaleReadOfALeaderThatRemovedItself) {
  const auto find = first_find(with_bug("removed_leader_answers_reads"), 200, 111);
  ASSERT_TRUE(find);
  EXPECT_EQ(find->violation.invariant, "LinearizableReads");
}

// A reported seed must reproduce on other systems. These numbers change only with the fuzzer or the server model.
TEST(Fuzz, ASeedGivesTheSameRunOnEveryPlatform) {
  std::vector<std::uint64_t> steps;
  for (std::uint64_t seed = 1; seed <= 4; ++seed) steps.push_back(search_seed({}, seed)->steps);
  EXPECT_EQ(steps, (std::vector<std::uint64_t>{20378, 20075, 20624, 21140}));
}

TEST(Fuzz, ReportsNoViolationWithAllBugsOffAndAllSafetyRulesOn) {
  std::uint64_t seed = 100;
  for (const char* release : {"v3.4", "v3.5", "v3.6"}) {
    FuzzOptions options;
    options.release = release;
    options.budget = 80'000;
    const auto find = search_seed(options, ++seed)->find;
    EXPECT_FALSE(find) << release << ": " << find->violation.sentence << "\n"
                       << text_of(find->scenario);
  }
}

// The museum's refused-put-is-replayed. etcd 3.5 saves the consistent index with the alarm's removal.
TEST(Fuzz, OnlyEtcd34AppliesARefusedPutAfterTheAlarmIsDisarmed) {
  FuzzOptions options;
  options.only = {SwarmFeature::Alarms, SwarmFeature::Crashes, SwarmFeature::Compactions,
                  SwarmFeature::Defrags};
  options.release = "v3.4";
  const auto find = first_find(options, 10);
  ASSERT_TRUE(find);
  const std::string lines = text_of(find->scenario);
  EXPECT_NE(lines.find("restart", lines.find("alarm disarm")), std::string::npos) << lines;

  for (const char* release : {"v3.5", "v3.6"}) {
    options.release = release;
    const auto other = first_find(options, 4);
    EXPECT_FALSE(other) << release << ": " << other->violation.sentence;
  }
}

TEST(Fuzz, ASavedRunReplaysToTheViolation) {
  const FuzzFind find = first_find(with_bug("auth_ops_skip_ci_save"), 20).value();
  const sim::Timeline timeline = timeline_of(find);
  EXPECT_EQ(timeline.position(), find.steps);
  const auto run = script::read_run("found.orrery", script::to_text(script::record(timeline)));
  ASSERT_TRUE(run) << run.error().detail;

  const auto again = script::replay("found.orrery", *run);

  ASSERT_TRUE(again) << again.error().detail;
  EXPECT_EQ(again->world().digest(), timeline.world().digest());
  script::ViolationLog ledger;
  const Violations broken = ledger.violations(*again);
  ASSERT_FALSE(broken.empty());
  EXPECT_EQ(broken.front().invariant, find.violation.invariant);
  EXPECT_EQ(broken.front().sentence, find.violation.sentence);
}

TEST(Fuzz, InvalidOptionsAreRefused) {
  FuzzOptions options;
  options.bugs = "no_such_quirk";
  EXPECT_FALSE(search_seed(options, 1));
  options.bugs = "auth_ops_skip_ci_save";
  options.release = "v3.6";
  EXPECT_FALSE(search_seed(options, 1));
}

TEST(Fuzz, AUserDefinedInvariantIsCheckedAndAssertedInTheGeneratedScript) {
  FuzzOptions options;
  options.invariants = own_invariant("all m: m.rev < 4");
  const FuzzFind find = first_find(options, 1).value();
  EXPECT_EQ(find.violation.invariant, "always");
  const WrittenScript written = write_script(shrink(find, 20'000));
  EXPECT_TRUE(written.is_checked);
  EXPECT_NE(written.script.find("expect not (all m: m.rev < 4)"), std::string::npos);
}

TEST(Fuzz, TheSearchCanBeRestrictedToOneInvariant) {
  FuzzOptions options = without_rule("election_restriction");
  EXPECT_EQ(first_find(options, 20).value().violation.invariant, "Leader Completeness");
  options.invariants.alone = "NobodyPanics";
  EXPECT_EQ(first_find(options, 20).value().violation.invariant, "NobodyPanics");
}

// These seeds lost a grant in a recovery, stopped the ticks of a leader with leases, and compacted during a catch-up.
TEST(Fuzz, ReportsNoLeaseOrEventThatEtcdWouldKeepOrDoesNotPromise) {
  for (const std::uint64_t seed : {1'018'021U, 1'032'484U, 1'041'695U, 1'041'962U, 1'046'752U}) {
    EXPECT_FALSE(search_seed(FuzzOptions(), seed)->find) << seed;
  }
}

// These seeds emptied a listed member's disk, removed the last voter, and tore a batch before its term.
TEST(Fuzz, ReportsNeitherAnOperatorsMistakeNorATornTerm) {
  for (const std::uint64_t seed : {1'000'106U, 1'007'403U, 1'005'063U, 1'001'076U}) {
    EXPECT_FALSE(search_seed(FuzzOptions(), seed)->find) << seed;
  }
}

// Without these rules, a leader and a follower can reject each other forever.
TEST(Fuzz, TerminatesEvenWhenADisabledSafetyRuleCausesEndlessMessages) {
  for (const char* rule : {"election_restriction", "commit_quorum"}) {
    FuzzOptions options = without_rule(rule);
    options.invariants.alone = "OneHolder";
    EXPECT_LT(search_seed(options, 1)->steps, 5 * options.budget) << rule;
  }
}

}  // namespace
}  // namespace orrery::fuzz
