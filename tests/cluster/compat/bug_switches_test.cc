// Tests the table of bugs, the releases that had them, and a member's own bug switches.
#include "compat/bug_switches.h"

#include <algorithm>
#include <set>
#include <vector>

#include <gtest/gtest.h>

#include "base/switches/bugs.h"
#include "base/text.h"
#include "compat/legacy/legacy_model.h"
#include "sim/world.h"
#include "tests/sim/cluster.h"

namespace orrery::server {
namespace {

using enum Bug;

TEST(Bugs, EachHasItsTableRowAndAUniqueName) {
  std::set<std::string_view> names;
  for (std::size_t i = 0; i < bug_table().size(); ++i) {
    const Bug bug = static_cast<Bug>(i);
    const BugRow& row = row_of(bug);
    EXPECT_EQ(row.bug, bug) << row.name;
    EXPECT_TRUE(names.insert(row.name).second) << row.name;
    EXPECT_FALSE(row.lines.empty()) << row.name;
    EXPECT_FALSE(row.sentence.empty()) << row.name;
    EXPECT_FALSE(row.symptoms.empty()) << row.name;
    const auto parsed = parse_bugs(row.name);
    ASSERT_TRUE(parsed) << parsed.error().detail;
    EXPECT_EQ(*parsed, BugSet{bug});
  }
}

TEST(Bugs, ASetHoldsMoreThan64AndKeepsTheDigestOfOneWord) {
  const BugSet few{AuthOpsSkipCiSave, CompactDropsTombstoneAtRev};
  EXPECT_EQ(digest_of(few), combine(0, digest_of(std::uint64_t{0b10010})));
  BugSet many = few;
  for (const int at : {65, 200}) many.add(static_cast<Bug>(at));
  EXPECT_EQ(many.list(), (std::vector{AuthOpsSkipCiSave, CompactDropsTombstoneAtRev,
                                      static_cast<Bug>(65), static_cast<Bug>(200)}));
  EXPECT_FALSE(many.has(static_cast<Bug>(129)));
  EXPECT_NE(digest_of(many), digest_of(few));
}

TEST(Bugs, ASetRoundTripsThroughText) {
  const BugSet some{AuthOpsSkipCiSave, CompactDropsTombstoneAtRev, WatchAcceptsRevMinusOne};
  EXPECT_EQ(to_text(some),
            "auth_ops_skip_ci_save,compact_drops_tombstone_at_rev,watch_accepts_rev_minus_one");
  EXPECT_EQ(parse_bugs(to_text(some)).value_or(BugSet{}), some);
  EXPECT_EQ(parse_bugs("none").value_or(some), BugSet{});
}

TEST(Bugs, AnUnknownBugNameIsRejectedWithTheClosestNameSuggested) {
  const auto parsed = parse_bugs("auth_ops_skip_ci_save,compact_drops_tombstone");
  ASSERT_FALSE(parsed);
  EXPECT_NE(
      parsed.error().detail.find("no bug switch named \"compact_drops_tombstone\"; did you mean "
                                 "compact_drops_tombstone_at_rev"),
      std::string::npos)
      << parsed.error().detail;
  EXPECT_FALSE(parse_bugs(""));
}

TEST(Bugs, ConflictsBetweenBugsAreSymmetric) {
  for (const BugRow& row : bug_table()) {
    for (const Bug other : row.bars.list()) {
      EXPECT_TRUE(row_of(other).bars.has(row.bug)) << row.name;
      EXPECT_FALSE(with_needs({row.bug, other})) << row.name;
    }
    EXPECT_TRUE(with_needs({row.bug})) << row.name;
    EXPECT_TRUE(fitting_version({row.bug})) << row.name;
  }
}

TEST(Bugs, ABugEnablesTheBugsThatItNeeds) {
  EXPECT_EQ(with_needs({RestoreIgnoresScheduledCompact}).value_or(BugSet{}),
            (BugSet{RestoreIgnoresScheduledCompact, CompactDropsTombstoneAtRev}));
  EXPECT_FALSE(with_needs({RestoreIgnoresScheduledCompact, MvccRestoreIgnoresLoneTombstone}));
}

TEST(Bugs, ASingleBugSelectsTheNewestMinorVersionThatHadIt) {
  EXPECT_EQ(fitting_version({}).value_or(Version::V3_4), Version::V3_6);
  EXPECT_EQ(fitting_version({CompactStopsAtGenerationEndingAtRev}).value_or(Version::V3_4),
            Version::V3_6);
  EXPECT_EQ(fitting_version({MvccRestoreIgnoresLoneTombstone}).value_or(Version::V3_6),
            Version::V3_5);
  EXPECT_EQ(fitting_version({AuthOpsSkipCiSave}).value_or(Version::V3_6), Version::V3_4);
  const auto unfit = check_fits({AuthOpsSkipCiSave}, Version::V3_6);
  ASSERT_FALSE(unfit);
  EXPECT_EQ(
      unfit.error().detail,
      "the bug auth_ops_skip_ci_save exists only in etcd v3.4, so it cannot be enabled in v3.6");
}

// "B1 B2 B10", each card once.
std::string cards_of(const char* name) {
  const auto preset = preset_of(name, 1);
  EXPECT_TRUE(preset) << name;
  std::string out;
  for (const BugRow* row : bugs_by_card()) {
    if (row->bug > DefragFailureLeavesNilTx) continue;  // so that a new bug need not be listed here
    const bool has = preset && preset->members[0].has(row->bug);
    if (has && !out.ends_with(row->card)) out += (out.empty() ? "" : " ") + std::string(row->card);
  }
  return out;
}

// The affected releases come from the etcd issues that docs/reference/museum.md cites.
TEST(Presets, TheListedEtcdReleasesEnableTheirHistoricalBugs) {
  EXPECT_EQ(cards_of("v3.4.3"),
            "A2 B1 B2 B7 B8 B10 B11 B12 B13 B14 B16 B17 B18 B19 B20 B21 B22 B26 B28 B31 B33 B34 "
            "B35 B36 B37");
  EXPECT_EQ(cards_of("v3.4.20"),
            "B1 B2 B7 B8 B9 B10 B11 B12 B13 B14 B15 B17 B18 B26 B28 B31 B33 B34 B35 B36 B37");
  EXPECT_EQ(cards_of("v3.4.23"),
            "B1 B2 B8 B10 B11 B12 B13 B14 B15 B17 B18 B26 B28 B31 B33 B34 B35 B36 B37");
  EXPECT_EQ(
      cards_of("v3.5.3"),
      "B1 B2 B5 B6 B7 B8 B10 B11 B12 B13 B14 B15 B17 B18 B20 B26 B28 B31 B33 B34 B35 B36 B37");
  EXPECT_EQ(cards_of("v3.5.16"), "A1 B3 B8 B11 B14 B15 B18 B26 B28 B29 B33 B34 B35 B36 B37");
  EXPECT_EQ(cards_of("v3.6.0"), "B3 B8 B11 B14 B15 B18 B26 B28 B32 B33 B34 B36 B37");
  EXPECT_EQ(cards_of("fixed"), "");
  EXPECT_EQ(cards_of("v3.7.0"), "B3 B33 B34");
  EXPECT_EQ(cards_of("v3.7.5"), "B3");
  EXPECT_FALSE(preset_of("v3.8.0", 1));
  EXPECT_FALSE(preset_of("mixed", 1));
}

TEST(Presets, AnOlderServerModelLacksTheBugsThatCameAfterIt) {
  const BugSet all = known_bugs_of({.line = Version::V3_7, .patch = 5});
  EXPECT_EQ(known_to_model(all, Version::V3_7, 9),
            BugSet{Bug::CompactStopsAtGenerationEndingAtRev});
  BugSet earlier = all;
  earlier.remove(RemovedLeaderAnswersReads);
  EXPECT_NE(earlier, all);
  EXPECT_EQ(known_to_model(all, Version::V3_7, 10), earlier);
  EXPECT_EQ(known_to_model(all, Version::V3_7, 11), earlier);
  EXPECT_EQ(known_to_model(all, Version::V3_7, 12), all);
}

TEST(Bugs, TheCatalogIsInNumericOrder) {
  std::vector<std::string_view> cards;
  for (const BugRow* row : bugs_by_card()) cards.push_back(row->card);
  EXPECT_EQ(cards.front(), "A1");
  EXPECT_LT(std::ranges::find(cards, "B4"), std::ranges::find(cards, "B37"));
}

// Each boundary was read from the diff between the two releases' Go modules.
TEST(Presets, ABugIsOffFromThePatchReleaseThatFixedIt) {
  const auto ends_at = [](Bug bug, Version line, int patch) {
    return known_bugs_of({.line = line, .patch = patch - 1}).has(bug) &&
           !known_bugs_of({.line = line, .patch = patch}).has(bug);
  };
  EXPECT_TRUE(ends_at(ReadindexAnswerBeatsLeaderChange, Version::V3_6, 9));
  EXPECT_TRUE(ends_at(PromoteReplayChecksBackend, Version::V3_6, 4));
  EXPECT_TRUE(ends_at(SnapdbRenameSkipsDirSync, Version::V3_5, 35));
  EXPECT_TRUE(ends_at(SnapdbRenameSkipsDirSync, Version::V3_6, 15));
  EXPECT_TRUE(ends_at(SnapdbRenameSkipsDirSync, Version::V3_7, 2));
  EXPECT_TRUE(ends_at(DefragRenameSkipsDirSync, Version::V3_5, 37));
  EXPECT_TRUE(ends_at(DefragRenameSkipsDirSync, Version::V3_6, 18));
  EXPECT_TRUE(ends_at(DefragRenameSkipsDirSync, Version::V3_7, 5));
  EXPECT_TRUE(ends_at(RemovedLeaderAnswersReads, Version::V3_5, 36));
  EXPECT_TRUE(ends_at(AlarmDropsAuthChecks, Version::V3_5, 36));
}

TEST(Presets, LegacyPresetsOmitBugSwitchesThatWereAddedLater) {
  const BugSet bugs{WatchAcceptsRevMinusOne, MemberUpdateClearsLearner, DefragRenameSkipsDirSync};
  EXPECT_EQ(known_to_model(bugs, Version::V3_4, 1), BugSet{WatchAcceptsRevMinusOne});
  EXPECT_EQ(known_to_model(bugs, Version::V3_5, 1),
            (BugSet{WatchAcceptsRevMinusOne, MemberUpdateClearsLearner}));
}

TEST(Selects, AChoiceRoundTripsThroughTextAndChangesTheDigestUnlessItIsTheDefault) {
  const sim::World fresh{sim::WorldConfig()};
  for (const SelectRow& row : select_table()) {
    for (std::size_t choice = 0; choice < row.cases.size(); ++choice) {
      const sim::Action action = sim::SetSelect{
          .member = 1, .select = row.select, .choice = static_cast<std::uint8_t>(choice)};
      EXPECT_EQ(sim::to_text(action), text("select n1 {} {}", row.name, row.cases[choice]));
      EXPECT_TRUE(sim::parse_action(sim::to_text(action)) == action);
      sim::World world = fresh;
      ASSERT_TRUE(world.perform(action));
      EXPECT_EQ(digest_of(world.member(1)) == digest_of(fresh.member(1)), choice == 0);
    }
  }
  EXPECT_FALSE(sim::parse_action("select n1 read result"));
  sim::World world = fresh;
  EXPECT_FALSE(world.perform(sim::SetSelect{.member = 9, .select = Select::Read, .choice = 1}));
  EXPECT_FALSE(world.perform(sim::SetSelect{.member = 1, .select = Select::Read, .choice = 3}));
}

TEST(Presets, InTheMixedClusterOnlyOneMemberChecksLeasePermissions) {
  const auto mixed = preset_of("mixed-3.2-3.3", 3);
  ASSERT_TRUE(mixed);
  EXPECT_EQ(mixed->release.line, Version::V3_4);
  for (std::size_t i = 0; i < 3; ++i) {
    EXPECT_EQ(mixed->members[i].has(ApplyChecksLeasePerm), i == 2);
    EXPECT_EQ(mixed->members[i].has(LeaseRevokeWithoutRootToken), i != 2);
    EXPECT_TRUE(mixed->members[i].has(AuthOpsSkipCiSave));
  }
}

TEST(MemberBugs, ARestartKeepsAMembersEnabledBugsUnlessGivenNewOnes) {
  sim::WorldConfig config;
  config.members = 2;
  config.version = Version::V3_4;
  config.bugs = {{}, {AuthOpsSkipCiSave, CompactDropsTombstoneAtRev}};
  sim::World world(config);
  EXPECT_FALSE(world.member(1).running().store.rules().has_bug(Bug::CompactDropsTombstoneAtRev));
  EXPECT_TRUE(world.member(2).running().store.rules().has_bug(Bug::CompactDropsTombstoneAtRev));

  ASSERT_TRUE(world.perform(sim::Crash{.member = 2, .survivors = {}}));
  ASSERT_TRUE(world.perform(sim::Restart{.member = 2}));
  EXPECT_TRUE(world.member(2).running().store.rules().has_bug(Bug::CompactDropsTombstoneAtRev));
  EXPECT_TRUE(world.member(2).plan().bugs.has(AuthOpsSkipCiSave));

  ASSERT_TRUE(world.perform(sim::Crash{.member = 2, .survivors = {}}));
  const auto unfit = world.perform(sim::Restart{.member = 2, .as = Version::V3_6, .bugs = {}});
  ASSERT_FALSE(unfit);
  EXPECT_FALSE(world.member(2).up());
  const BugSet other{WatchAcceptsRevMinusOne};
  ASSERT_TRUE(world.perform(sim::Restart{.member = 2, .as = {}, .bugs = other}));
  EXPECT_FALSE(world.member(2).running().store.rules().has_bug(Bug::CompactDropsTombstoneAtRev));
  EXPECT_TRUE(world.member(2).running().watches.has_bug(Bug::WatchAcceptsRevMinusOne));
}

TEST(MemberBugs, ARestartWithAnotherBinaryRoundTripsThroughText) {
  for (const char* line :
       {"restart n2", "restart n2 --force-new-cluster --pre-vote=false --strict-reconfig-check",
        "restart n2 as v3.5", "restart n2 quirks none",
        "restart n2 as v3.4 quirks auth_ops_skip_ci_save,compact_drops_tombstone_at_rev"}) {
    const auto action = sim::parse_action(line);
    ASSERT_TRUE(action) << action.error().detail;
    EXPECT_EQ(sim::to_text(*action), line);
  }
  EXPECT_FALSE(sim::parse_action("restart n2 quirks"));
  EXPECT_FALSE(sim::parse_action("restart n2 quirks no_such_thing"));
  EXPECT_FALSE(sim::parse_action("restart n2 as v3.5 more"));
}

}  // namespace
}  // namespace orrery::server
