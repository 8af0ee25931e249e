// Tests that each swarm feature does what its name says, and that a search for one invariant enables the features that
// it needs.
#include "tools/fuzz/swarm_features.h"

#include <set>
#include <sstream>

#include "tests/tools/fuzz/fuzz_fixture.h"
#include "tools/fuzz/feature_focus.h"

namespace orrery::fuzz {
namespace {

using namespace testing;

using Words = std::set<std::string>;

// "c2 lease grant 5 --endpoints=n1" is "lease grant", "crash n1 keep all" is "crash".
std::string operation_of(const sim::Action& action) {
  std::istringstream in(sim::to_text(action));
  std::vector<std::string> words;
  for (std::string word; in >> word;) words.push_back(word);
  if (!holds_alternative<sim::Submit>(action)) return words[0];
  const bool has_more = words[1] == "lease" || words[1] == "member" || words[1] == "auth" ||
                        words[1] == "role" || words[1] == "user";
  return has_more ? words[1] + " " + words[2] : words[1];
}

Words operations_with(const char* features, std::uint64_t budget) {
  FuzzOptions options;
  options.release = "v3.6";
  options.members = 3;
  options.only = *parse_features(features);
  options.budget = budget;
  Words out;
  for (const std::uint64_t seed : {1ULL, 2ULL}) {
    const Fuzzer fuzzer = fuzzed(options, seed);
    for (const sim::Action& action : fuzzer.trial().actions()) {
      if (is_act(action)) out.insert(operation_of(action));
    }
  }
  return out;
}

TEST(SwarmFeatures, EachDoesWhatItsNameSays) {
  struct Row {
    const char* feature;
    Words operations;
  };
  const std::vector<Row> rows{
      {"none", {"put", "del", "get", "txn", "monkey", "pause", "resume", "cancel"}},
      {"crashes", {"crash", "restart"}},
      {"cuts", {"cut", "mend"}},
      {"stalls", {"hold", "release"}},
      {"delays", {"delay"}},
      {"clocks", {"clock"}},
      {"compactions", {"compaction"}},
      {"watches", {"watch", "progress"}},
      {"roles", {"role add", "role grant-permission"}},
      {"passwords", {"user add", "user grant-role", "auth enable"}},
      {"leases", {"lease grant", "lease keep-alive", "lease revoke", "lease timetolive"}},
      {"members", {"member add", "member promote", "member update", "member remove", "join"}},
      {"leaders", {"move-leader"}},
      {"defrags", {"defrag"}}};
  const Words always = operations_with("none", 8'000);
  for (const Row& row : rows) {
    const Words seen = operations_with(row.feature, 8'000);
    for (const std::string& operation : row.operations) {
      EXPECT_TRUE(seen.contains(operation)) << row.feature << " without " << operation;
      EXPECT_EQ(always.contains(operation),
                row.feature == std::string("none") || operation == "resume")
          << operation;
    }
  }
}

TEST(SwarmFeatures, AInvariantAloneBringsWhatItIsAbout) {
  EXPECT_TRUE(needed_by("WatchUnique").has(SwarmFeature::Watches));
  EXPECT_TRUE(needed_by("LeaseEnds").has(SwarmFeature::Leases));
  EXPECT_TRUE(needed_by("MemberEq").has(SwarmFeature::Members));
  EXPECT_TRUE(needed_by("Progress").has(SwarmFeature::Members));
  EXPECT_TRUE(needed_by("AuthRevEq").has(SwarmFeature::Roles));
  EXPECT_EQ(needed_by("CiCoupled"), SwarmFeatures());
  EXPECT_EQ(needed_by(""), SwarmFeatures());
}

// Half of all worlds have one, and within a few dozen seeds each has had its turn.
TEST(Aims, TakeTurns) {
  std::set<const FuzzFocus*> seen;
  std::size_t without = 0;
  for (std::uint64_t seed = 9; seed <= 68; ++seed) {
    const FuzzFocus* const aim = aim_of(seed, "");
    if (aim == nullptr) ++without;
    if (aim != nullptr) seen.insert(aim);
  }
  EXPECT_EQ(without, 30U);
  EXPECT_EQ(aim_of(3, ""), nullptr);
  EXPECT_EQ(seen.size(), 10U);
}

TEST(Aims, OfASearchForOneInvariantHaveWhatItIsAbout) {
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    const FuzzFocus* const lease = aim_of(seed, "LeaseEnds");
    const FuzzFocus* const hashes = aim_of(seed, "HashesAgree");
    EXPECT_TRUE(lease == nullptr || lease->features.has(SwarmFeature::Leases)) << seed;
    EXPECT_TRUE(hashes == nullptr || hashes->members != 1) << seed;
  }
}

// A leader that stood still and ends a lease which its successor has renewed: of everything at once it took minutes.
TEST(Aims, FindWhatNeedsTwoThingsAgainAndAgain) {
  const auto finds = [](const char* bug, const char* invariant, std::uint64_t seeds) {
    FuzzOptions options = with(bug, 20'000);
    options.invariants.alone = invariant;
    for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
      if (fuzzed(options, seed).found()) return true;
    }
    return false;
  };
  EXPECT_TRUE(finds("lease_renew_before_applied", "LeaseNeverEarly", 40));
  EXPECT_TRUE(finds("watch_minrev_stale_when_synced", "WatchUnique", 40));
}

// A defragmentation that is interrupted, keys that are deleted and compacted away, another defragmentation, a restart.
TEST(Aims, FindWhatTakesFourThingsInTheirOrder) {
  FuzzOptions options = with("defrag_reuses_tmp_file", 20'000);
  options.invariants.alone = "HashesAgree";
  EXPECT_TRUE(fuzzed(options, 499).found());
}

// Where members are compared there are several, whatever the seed.
TEST(SwarmFeatures, OneMemberAloneIsNotComparedWithItself) {
  FuzzOptions options;
  EXPECT_EQ(config_of(options, 2)->members, 1U);
  options.invariants.alone = "HashesAgree";
  EXPECT_EQ(config_of(options, 2)->members, 3U);
  options.members = 1;
  EXPECT_EQ(config_of(options, 2)->members, 1U);
}

}  // namespace
}  // namespace orrery::fuzz
