// Tests that the fuzzer finds known bugs, reports nothing without one, and gives replayable results.
#include "tools/fuzz/fuzzer.h"

#include <algorithm>

#include <gtest/gtest.h>

#include "datadir/disk_archive.h"
#include "script/console/interpreter.h"
#include "script/console/runs/run_file.h"
#include "script/console/runs/saved_run.h"
#include "script/console/violation_log.h"
#include "tests/tools/fuzz/fuzz_fixture.h"
#include "tools/fuzz/script_writer.h"
#include "tools/fuzz/shrink.h"

namespace orrery::fuzz {
namespace {

using namespace testing;

TEST(Fuzz, FindsALostDeleteAndThreeYearsOfInconsistency) {
  for (const std::uint64_t seed : {1ULL, 2ULL, 5ULL}) {
    const Fuzzer lost = fuzzed(with("mvcc_restore_ignores_lone_tombstone", 100'000), seed);
    ASSERT_TRUE(lost.found()) << seed;
    EXPECT_EQ(lost.found()->invariant, "WatchResumable") << lost.found()->sentence;
  }
  for (const std::uint64_t seed : {2ULL, 3ULL, 8ULL}) {
    const Fuzzer twice = fuzzed(with("auth_ops_skip_ci_save", 10'000), seed);
    ASSERT_TRUE(twice.found()) << seed;
    EXPECT_EQ(twice.found()->invariant, "CiCoupled") << twice.found()->sentence;
  }
}

// Of each, a seed that meets it: by watches that share a stream, ask for progress, begin in the future or before all
// time, and by members that were left behind.
TEST(Fuzz, FindsKnownBugsOfWatches) {
  struct Meeting {
    const char* bug;
    std::uint64_t seed;
    const char* invariant;
  };
  for (const Meeting& one : {Meeting{"watch_restore_lowers_minrev", 30, "WatchFilter"},
                             Meeting{"progress_for_future_watch", 4, "WatchBookmarkable"},
                             Meeting{"progress_bypasses_event_channel", 4, "WatchBookmarkable"},
                             Meeting{"watch_accepts_rev_minus_one", 1, "WatchResumable"}}) {
    FuzzOptions options = with(one.bug, 20'000);
    options.invariants.alone = one.invariant;
    const Fuzzer fuzzer = fuzzed(options, one.seed);
    ASSERT_TRUE(fuzzer.found()) << one.bug;
    EXPECT_EQ(fuzzer.found()->invariant, one.invariant) << fuzzer.found()->sentence;
  }
}

// A reported seed must reproduce on other systems. These numbers change only when the fuzzer does.
TEST(Fuzz, ASeedIsTheSameRunOnEverySystem) {
  FuzzOptions options;
  options.release = "v3.6";
  options.budget = 12'000;
  std::uint64_t digest = 0;
  std::size_t steps = 0;
  for (std::uint64_t seed = 1; seed <= 8; ++seed) {
    const Fuzzer fuzzer = fuzzed(options, seed);
    EXPECT_FALSE(fuzzer.found()) << seed << ": " << fuzzer.found()->sentence;
    steps += fuzzer.steps();
    for (const sim::Action& action : fuzzer.trial().actions()) {
      digest = combine(digest, digest_of(sim::to_text(action)));
    }
  }
  EXPECT_EQ(steps, 134'900U);
  EXPECT_EQ(digest, 5'166'771'583'534'356'049U);
}

void expect_nothing(const char* release, std::uint64_t seed) {
  FuzzOptions options;
  options.release = release;
  options.budget = 3'000;
  const Fuzzer fuzzer = fuzzed(options, seed);
  EXPECT_FALSE(fuzzer.found()) << release << ", seed " << seed << ": " << fuzzer.found()->invariant
                               << ": " << fuzzer.found()->sentence;
}

TEST(Fuzz, FindsNothingWhereNothingIsWrong) {
  for (const char* release : {"v3.4", "v3.5", "v3.6"}) {
    for (std::uint64_t seed = 1; seed <= 40; ++seed) expect_nothing(release, seed);
  }
}

// These once found a watch that resumed after its cancel, and a lone member that read what it had not committed yet.
TEST(Fuzz, FindsNoMoreWhatItFoundOnce) {
  for (const char* release : {"v3.4", "v3.5", "v3.6"}) {
    for (const std::uint64_t seed : {108ULL, 654ULL, 930ULL, 939ULL}) expect_nothing(release, seed);
  }
}

TEST(Fuzz, ASavedRunReplaysToTheViolation) {
  const Fuzzer fuzzer = fuzzed(with("auth_ops_skip_ci_save", 200'000), 1);
  ASSERT_TRUE(fuzzer.found());
  const auto text = lang::to_text(lang::record(fuzzer.timeline()));
  const auto run = lang::read_run("found.orrery", text);
  ASSERT_TRUE(run) << run.error().detail;

  const auto again = lang::replay("found.orrery", *run);

  ASSERT_TRUE(again) << again.error().detail;
  EXPECT_EQ(again->world().digest(), fuzzer.world().digest());
  lang::ViolationLog ledger;
  const Violations broken = ledger.violations(*again);
  ASSERT_FALSE(broken.empty());
  EXPECT_EQ(broken.front().invariant, fuzzer.found()->invariant);
  EXPECT_EQ(broken.front().sentence, fuzzer.found()->sentence);
}

TEST(Fuzz, TheSameSeedIsTheSameRun) {
  const FuzzOptions options = with("compact_drops_tombstone_at_rev", 3'000);
  const Fuzzer one = fuzzed(options, 7);
  const Fuzzer other = fuzzed(options, 7);
  EXPECT_EQ(one.steps(), other.steps());
  EXPECT_EQ(one.world().digest(), other.world().digest());
}

TEST(Fuzz, WhatCannotBeIsRefused) {
  FuzzOptions options;
  options.bugs = "no_such_quirk";
  EXPECT_FALSE(config_of(options, 1));
  options.bugs = "auth_ops_skip_ci_save";
  options.release = "v3.6.0";
  EXPECT_FALSE(config_of(options, 1));
}

TEST(Fuzz, FeaturesAreReadByTheirNames) {
  const auto some = parse_features("crashes,leases");
  ASSERT_TRUE(some);
  EXPECT_TRUE(some->has(SwarmFeature::Crashes) && some->has(SwarmFeature::Leases));
  EXPECT_FALSE(some->has(SwarmFeature::Cuts));
  EXPECT_EQ(*parse_features("all"), SwarmFeatures::all());
  EXPECT_EQ(*parse_features("none"), SwarmFeatures());
  const SwarmFeatures renamed{SwarmFeature::Cuts, SwarmFeature::Stalls, SwarmFeature::Favours};
  EXPECT_EQ(*parse_features("partitions,pauses,priorities"), renamed);
  EXPECT_EQ(*parse_features("cuts,stalls,favours"), renamed);
  const auto wrong = parse_features("crashes,storms");
  ASSERT_FALSE(wrong);
  EXPECT_NE(wrong.error().detail.find("defrags"), std::string::npos) << wrong.error().detail;
}

TEST(Fuzz, AUsersOwnInvariantIsFoundBrokenAndStandsInTheScript) {
  FuzzOptions options;
  options.invariants.own.push_back(*lang::parse_invariant("all m: m.rev < 4"));
  options.budget = 5'000;
  const Fuzzer fuzzer = fuzzed(options, 2);
  ASSERT_TRUE(fuzzer.found());
  EXPECT_EQ(fuzzer.found()->invariant, "always");
  const FuzzScenario story = shrink(story_of(fuzzer.trial()), 100'000);
  const WrittenScript written = write_script(story, cluster_line(options, story.config), 100'000);
  EXPECT_NE(written.script.find("expect not (all m: m.rev < 4)"), std::string::npos);
}

// In a cluster of two releases members differ in what they let happen; what both have breaks sooner.
TEST(Fuzz, OneInvariantAloneIsLookedFor) {
  FuzzOptions options;
  options.preset = "mixed-3.2-3.3";
  options.budget = 20'000;
  const Fuzzer first = fuzzed(options, 75);
  ASSERT_TRUE(first.found());
  EXPECT_EQ(first.found()->invariant, "CiCoupled");
  options.invariants.alone = "StateEq";
  const Fuzzer later = fuzzed(options, 75);
  ASSERT_TRUE(later.found());
  EXPECT_EQ(later.found()->invariant, "StateEq");
  EXPECT_GT(later.steps(), first.steps());
}

// The removed member waits for entries that are no longer sent, so it lacks the later writes.
TEST(Fuzz, WhoWasRemovedBeforeItHeardOfItIsNotAccused) {
  FuzzOptions options;
  options.release = "v3.6";
  options.budget = 20'000;
  const Fuzzer fuzzer = fuzzed(options, 10'025);
  EXPECT_FALSE(fuzzer.found()) << fuzzer.found()->invariant << ": " << fuzzer.found()->sentence;
}

TEST(CheckedRun, AClusterWithoutAMajorityMakesNoProgress) {
  CheckedRun trial{sim::WorldConfig{}};
  ASSERT_TRUE(trial.perform(sim::Crash{1, {}}));
  ASSERT_TRUE(trial.perform(sim::Crash{2, {}}));

  trial.come_to_rest();

  ASSERT_TRUE(trial.found());
  EXPECT_EQ(trial.found()->invariant, "Progress");
}

TEST(CheckedRun, AMemberThatCannotReadItsFileEndsItself) {
  CheckedRun trial{sim::WorldConfig{}};
  for (int i = 0; i < 500; ++i) ASSERT_TRUE(trial.perform(*trial.world().next()));
  ASSERT_TRUE(trial.perform(sim::Crash{3, {}}));
  disk::Disk disk = trial.world().member(3).disk();
  // The first byte of either meta page's magic number.
  for (const std::uint64_t at : {16U, 4096U + 16U}) {
    ASSERT_TRUE(disk.flip_bit("member/snap/db", at, 0));
  }
  ASSERT_TRUE(trial.perform(sim::Install{.member = 3, .archive = datadir::Archive(disk)}));

  trial.perform(sim::Restart{3});

  ASSERT_TRUE(trial.found());
  EXPECT_EQ(trial.found()->invariant, "NobodyPanics") << trial.found()->sentence;
}

}  // namespace
}  // namespace orrery::fuzz
