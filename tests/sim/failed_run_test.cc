// Tests that the run which a failing random test saves is the run that the test had.
#include "tests/sim/failed_run.h"

#include <filesystem>
#include <fstream>
#include <iterator>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "script/runs/run_file.h"
#include "source_dir.h"
#include "tests/sim/random_run.h"

namespace orrery::sim {
namespace {

void expect_same_stores(const World& saved, const World& tested) {
  ASSERT_EQ(saved.steps(), tested.steps());
  EXPECT_EQ(saved.now(), tested.now());
  for (std::uint32_t no = 1; no <= tested.member_count(); ++no) {
    ASSERT_EQ(saved.member(no).up(), tested.member(no).up());
    if (!tested.member(no).up()) continue;
    EXPECT_TRUE(saved.member(no).running().store == tested.member(no).running().store) << no;
    EXPECT_EQ(saved.member(no).running().auth.revision(),
              tested.member(no).running().auth.revision());
  }
}

// The seeds have auth, JWTs and lease checkpoints among them.
TEST(FailedRun, RepeatsARandomRunStepForStep) {
  for (std::uint64_t seed = 1; seed <= 8; ++seed) {
    SCOPED_TRACE(seed);
    testing::RandomRun random(seed);
    random.play(2500);
    Timeline run(random.world().config());

    const Result<void> repeated = testing::repeat_as_commands(random.actions(), run);

    ASSERT_TRUE(repeated) << repeated.error().detail;
    expect_same_stores(run.world(), random.world());
  }
}

TEST(FailedRun, IsSavedInAFileThatReplaysToTheFailure) {
  testing::RandomRun random(3);
  random.play(500);
  const std::string path = "build/failures/example.orrery";

  const std::string said = testing::how_to_open("example", random.world().config(),
                                                random.actions(), "Name: what\nseed");

  EXPECT_EQ(said, "\nTo open the run where it failed: ./labs/start " + path);
  std::ifstream file(ORRERY_SOURCE_DIR "/" + path);
  const std::string bytes(std::istreambuf_iterator<char>(file), {});
  std::filesystem::remove(ORRERY_SOURCE_DIR "/" + path);
  EXPECT_THAT(bytes, ::testing::HasSubstr("\n> # Name: what\n"));
  const auto replayed = script::replay(path, script::read_run(path, bytes).value());
  ASSERT_TRUE(replayed) << replayed.error().detail;
  expect_same_stores(replayed->world(), random.world());
}

}  // namespace
}  // namespace orrery::sim
