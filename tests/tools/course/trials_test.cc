// Tests students' invariants on runs with and without a bug: what they catch, and what they wrongly report.
#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <unistd.h>

#include <gtest/gtest.h>

#include "course/grade.h"
#include "course/student_invariants.h"
#include "script/console/syntax/parser.h"
#include "source_dir.h"

namespace orrery::course {
namespace {

const std::string kFuzzLab = std::string(ORRERY_SOURCE_DIR) + "/labs/20-hunt/";

std::vector<script::WatchedInvariant> invariants(const std::string& line) {
  script::Interpreter student;
  const auto command = script::parse_command_text("console", line);
  EXPECT_TRUE(command) << command.error().detail;
  EXPECT_FALSE(student.execute(*command).error);
  return student.invariants();
}

struct Score {
  std::ptrdiff_t caught = 0;
  std::ptrdiff_t accused = 0;
  friend bool operator==(const Score&, const Score&) = default;
};

Score score(std::size_t part, const std::string& line) {
  const auto trials = trials_of(kFuzzLab, part);
  EXPECT_TRUE(trials) << trials.error().detail;
  const auto verdicts = try_invariants(*trials, invariants(line));
  EXPECT_TRUE(verdicts) << verdicts.error().detail;
  const auto broken = [&](bool is_bad) {
    return std::ranges::count_if(*verdicts, [&](const TrialResult& one) {
      return one.trial.is_bad == is_bad && !one.invariant.empty();
    });
  };
  return {.caught = broken(true), .accused = broken(false)};
}

TEST(MutantTrials, AnInvariantThatComparesEqualRevisionsHasNoFalseAlarms) {
  EXPECT_EQ(score(0, "always same: all m: hashkv(m)@(m.rev) == hashkv(leader)@(m.rev)"),
            (Score{.caught = 2, .accused = 0}));
}

// So a public folder of labs needs none.
TEST(MutantTrials, TheSolutionFolderCanBeElsewhere) {
  namespace fs = std::filesystem;
  const std::string keys = testing::TempDir() + "orrery-keys-" + std::to_string(::getpid());
  fs::create_directories(keys + "/20-hunt/mutants");
  fs::copy(kFuzzLab + "key/mutants", keys + "/20-hunt/mutants", fs::copy_options::recursive);
  ::setenv("ORRERY_KEYS", keys.c_str(), 1);
  const auto there = trials_of("public/20-hunt/", 0);
  const auto none = trials_of("public/21-it-answers/", 0);
  ::unsetenv("ORRERY_KEYS");
  const auto own = trials_of(kFuzzLab, 0);
  fs::remove_all(keys);
  ASSERT_TRUE(there && none && own);
  EXPECT_GT(own->size(), 0U);
  EXPECT_EQ(there->size(), own->size());
  EXPECT_EQ(none->size(), 0U);
}

TEST(MutantTrials, AnInvariantThatIgnoresLagHasFalseAlarms) {
  const Score hasty = score(0, "always same: all m: m.rev == leader.rev");
  EXPECT_EQ(hasty, (Score{.caught = 2, .accused = 3}));
}

TEST(MutantTrials, AWeakInvariantCatchesOnlyOneOfTheFaultyRuns) {
  const std::string weak =
      "always once: all w in watches: w.events == 0 or "
      "w.events <= max(w.revisions) - min(w.revisions) + 1";
  EXPECT_EQ(score(1, weak), (Score{.caught = 1, .accused = 0}));
}

TEST(MutantTrials, AWorseInvariantTakesNoPointsAway) {
  const LabProgress lab = *LabProgress::open(kFuzzLab);
  LabRecord record;
  record.begin(0, "", lab.edition());
  record.add("always same: all m: hashkv(m)@(m.rev) == hashkv(leader)@(m.rev)");
  const std::size_t earned = grade(lab, record)->points();
  ASSERT_GE(earned, 2U);
  record.add("always hasty: all m: m.rev == leader.rev");
  record.add("forget same");
  EXPECT_EQ(grade(lab, record)->points(), earned);
}

TEST(MutantTrials, TheScoreCountsDetectionsAndFalseAlarms) {
  const TrialResult caught{.trial = {.file = {}, .is_bad = true, .what = {}}, .invariant = "mine"};
  const TrialResult missed{.trial = {.file = {}, .is_bad = true, .what = {}}, .invariant = {}};
  const TrialResult accused{.trial = {.file = {}, .is_bad = false, .what = {}},
                            .invariant = "mine"};
  EXPECT_EQ(score_of({caught, missed, accused}),
            "Your invariants catch 1 of 2 faulty runs, and report a violation in 1 of 1 "
            "correct runs.");
}

TEST(MutantTrials, APartWithoutMutantsHasNoTrials) {
  const auto none = trials_of(std::string(ORRERY_SOURCE_DIR) + "/labs/01-first-watch/", 0);
  ASSERT_TRUE(none);
  EXPECT_TRUE(none->empty());
}

}  // namespace
}  // namespace orrery::course
