// Each habit does what its name says, and a search for one claim has those that it needs.
#include "tools/fuzz/swarm_features.h"

#include <set>
#include <sstream>

#include "tools/fuzz/focus.h"
#include "tests/tools/fuzz/fuzz_fixture.h"

namespace orrery::hunt {
namespace {

using namespace testing;

using Words = std::set<std::string>;

// "c2 lease grant 5 --endpoints=n1" is "lease grant", "crash n1 keep all" is "crash".
std::string deed_of(const sim::Action& action) {
  std::istringstream in(sim::to_text(action));
  std::vector<std::string> words;
  for (std::string word; in >> word;) words.push_back(word);
  if (!holds_alternative<sim::Submit>(action)) return words[0];
  const bool has_more = words[1] == "lease" || words[1] == "member" || words[1] == "auth" ||
                        words[1] == "role" || words[1] == "user";
  return has_more ? words[1] + " " + words[2] : words[1];
}

Words deeds_with(const char* habits, std::uint64_t budget) {
  HuntOptions options;
  options.release = "v3.6";
  options.members = 3;
  options.only = *parse_habits(habits);
  options.budget = budget;
  Words out;
  for (const std::uint64_t seed : {1ULL, 2ULL}) {
    const Hunter hunter = hunted(options, seed);
    for (const sim::Action& action : hunter.trial().actions()) {
      if (is_act(action)) out.insert(deed_of(action));
    }
  }
  return out;
}

TEST(Habits, EachDoesWhatItsNameSays) {
  struct Row {
    const char* habit;
    Words deeds;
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
  const Words always = deeds_with("none", 8'000);
  for (const Row& row : rows) {
    const Words seen = deeds_with(row.habit, 8'000);
    for (const std::string& deed : row.deeds) {
      EXPECT_TRUE(seen.contains(deed)) << row.habit << " without " << deed;
      EXPECT_EQ(always.contains(deed), row.habit == std::string("none") || deed == "resume")
          << deed;
    }
  }
}

TEST(Habits, AClaimAloneBringsWhatItIsAbout) {
  EXPECT_TRUE(needed_by("WatchUnique").has(Habit::Watches));
  EXPECT_TRUE(needed_by("LeaseEnds").has(Habit::Leases));
  EXPECT_TRUE(needed_by("MemberEq").has(Habit::Members));
  EXPECT_TRUE(needed_by("Progress").has(Habit::Members));
  EXPECT_TRUE(needed_by("AuthRevEq").has(Habit::Roles));
  EXPECT_EQ(needed_by("CiCoupled"), Habits());
  EXPECT_EQ(needed_by(""), Habits());
}

// Half of all worlds have one, and within a few dozen seeds each has had its turn.
TEST(Aims, TakeTurns) {
  std::set<const Aim*> seen;
  std::size_t without = 0;
  for (std::uint64_t seed = 9; seed <= 68; ++seed) {
    const Aim* const aim = aim_of(seed, "");
    if (aim == nullptr) ++without;
    if (aim != nullptr) seen.insert(aim);
  }
  EXPECT_EQ(without, 30U);
  EXPECT_EQ(aim_of(3, ""), nullptr);
  EXPECT_EQ(seen.size(), 10U);
}

TEST(Aims, OfASearchForOneClaimHaveWhatItIsAbout) {
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    const Aim* const lease = aim_of(seed, "LeaseEnds");
    const Aim* const hashes = aim_of(seed, "HashesAgree");
    EXPECT_TRUE(lease == nullptr || lease->habits.has(Habit::Leases)) << seed;
    EXPECT_TRUE(hashes == nullptr || hashes->members != 1) << seed;
  }
}

// A leader that stood still and ends a lease which its successor has renewed: of everything at once it took minutes.
TEST(Aims, FindWhatNeedsTwoThingsAgainAndAgain) {
  const auto finds = [](const char* quirk, const char* claim, std::uint64_t seeds) {
    HuntOptions options = with(quirk, 20'000);
    options.claims.alone = claim;
    for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
      if (hunted(options, seed).found()) return true;
    }
    return false;
  };
  EXPECT_TRUE(finds("lease_renew_before_applied", "LeaseNeverEarly", 40));
  EXPECT_TRUE(finds("watch_minrev_stale_when_synced", "WatchUnique", 40));
}

// A defragmentation that is interrupted, keys that are deleted and compacted away, another defragmentation, a restart.
TEST(Aims, FindWhatTakesFourThingsInTheirOrder) {
  HuntOptions options = with("defrag_reuses_tmp_file", 20'000);
  options.claims.alone = "HashesAgree";
  EXPECT_TRUE(hunted(options, 83).found());
}

// Where members are compared there are several, whatever the seed.
TEST(Habits, OneMemberAloneIsNotComparedWithItself) {
  HuntOptions options;
  EXPECT_EQ(config_of(options, 2)->members, 1U);
  options.claims.alone = "HashesAgree";
  EXPECT_EQ(config_of(options, 2)->members, 3U);
  options.members = 1;
  EXPECT_EQ(config_of(options, 2)->members, 1U);
}

}  // namespace
}  // namespace orrery::hunt
