// Tests that each swarm feature does what its name says, and nothing that belongs to another.
#include "search/fuzz/swarm_features.h"

#include <algorithm>
#include <set>

#include "base/strings/split.h"
#include "base/text.h"
#include "search/fuzz/scenario_generator.h"
#include "tests/tools/search/fuzz/fuzz_fixture.h"

namespace orrery::fuzz {
namespace {

using namespace testing;

using StringSet = std::set<std::string>;

// Adds the commands of a scenario. "lease grant 5 --endpoints=n1" counts as "lease" and as "lease grant".
void add_commands(const char* features, std::uint64_t attempt, StringSet& out) {
  FuzzOptions options;
  options.members = 3;
  options.only = *parse_features(features);
  ScenarioPlayer player;
  ScenarioGenerator generator(options, 1, attempt, player);
  EXPECT_FALSE(generator.generate());
  for (const ScenarioLine& line : generator.scenario().lines) {
    const auto words = split_fields(line.text);
    out.emplace(words[0]);
    if (words.size() > 1) out.insert(text("{} {}", words[0], words[1]));
  }
}

struct FeatureRow {
  const char* feature;
  StringSet commands;
};

std::vector<FeatureRow> feature_rows() {
  return {{"crashes", {"crash", "restart"}},
          {"partitions", {"partition", "cut", "heal"}},
          {"pauses", {"hold", "release", "freeze"}},
          {"delays", {"delay", "duplicate", "drop", "link"}},
          {"priorities", {"hold", "select"}},
          {"clocks", {"clock"}},
          {"disks", {"disk"}},
          {"compactions", {"compact"}},
          {"watches", {"watch", "progress"}},
          {"roles", {"role add", "role grant-permission"}},
          {"passwords", {"user add", "user grant-role", "auth enable"}},
          {"leases", {"lease grant", "lease keep-alive", "lease revoke"}},
          {"members", {"member add", "member promote", "member update", "member remove", "join"}},
          {"leaders", {"move-leader"}},
          {"defrags", {"defrag"}},
          {"alarms", {"alarm disarm"}}};
}

TEST(SwarmFeatures, EachFeatureGeneratesItsOwnCommands) {
  for (const auto& [feature, commands] : feature_rows()) {
    StringSet seen;
    for (std::uint64_t attempt = 0; attempt < 200 && !std::ranges::includes(seen, commands);
         ++attempt) {
      add_commands(feature, attempt, seen);
    }
    for (const std::string& one : commands)
      EXPECT_TRUE(seen.contains(one)) << feature << ": " << one;
  }
}

TEST(SwarmFeatures, WithNoFeaturesOnlyReadsAndWritesAreGenerated) {
  StringSet seen;
  for (std::uint64_t attempt = 0; attempt < 30; ++attempt) add_commands("none", attempt, seen);
  for (const char* one : {"put", "del", "get", "txn"}) EXPECT_TRUE(seen.contains(one)) << one;
  for (const FeatureRow& row : feature_rows()) {
    for (const std::string& one : row.commands) EXPECT_FALSE(seen.contains(one)) << one;
  }
}

TEST(SwarmFeatures, FeatureListsParseByCurrentOrOldNamesAndRejectUnknownOnes) {
  const auto some = parse_features("crashes,leases");
  ASSERT_TRUE(some);
  EXPECT_TRUE(some->has(SwarmFeature::Crashes) && some->has(SwarmFeature::Leases));
  EXPECT_FALSE(some->has(SwarmFeature::Cuts));
  EXPECT_EQ(*parse_features("all"), SwarmFeatures::all());
  EXPECT_EQ(*parse_features("none"), SwarmFeatures());
  const SwarmFeatures renamed{SwarmFeature::Cuts, SwarmFeature::Stalls, SwarmFeature::Favours};
  EXPECT_EQ(*parse_features("partitions,pauses,priorities"), renamed);
  const auto invalid = parse_features("crashes,storms");
  ASSERT_FALSE(invalid);
  EXPECT_NE(invalid.error().detail.find("defrags"), std::string::npos) << invalid.error().detail;
}

}  // namespace
}  // namespace orrery::fuzz
