// Tests joining members that ran in separate worlds into one cluster.
#include <algorithm>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "sim/merged_cluster.h"
#include "tests/sim/cluster.h"

namespace orrery::sim {
namespace {

WorldConfig three_worlds() {
  WorldConfig common;
  for (std::uint32_t no = 1; no <= 3; ++no) {
    common.worlds.push_back(testing::process_with(no - 1));
    common.worlds.back().joins_as = no;
  }
  return common;
}

// Each is n1 in its own world.
TEST(MergedCluster, NotesUseTheMembersNumberInTheJoinedRun) {
  World world(three_worlds());
  std::vector<std::string> notes;

  for (int i = 0; i < 5'000 && testing::leader_of(world) == 0; ++i) {
    ASSERT_TRUE(world.perform(*world.next(), &notes));
  }

  const std::uint32_t leader = testing::leader_of(world);
  ASSERT_NE(leader, 0U);
  const std::string expected_note = "n" + std::to_string(leader) + "@2 is leader";
  EXPECT_EQ(std::ranges::count(notes, expected_note), 1);
}

}  // namespace
}  // namespace orrery::sim
