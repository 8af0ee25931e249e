// Tests a crash after every step of a script: recovery always succeeds, and no acknowledged write is missing.
#include <gtest/gtest.h>

#include "course/crash_sweep.h"
#include "session/script_player.h"
#include "source_dir.h"

namespace orrery::course {
namespace {

const std::string kScript = std::string(ORRERY_SOURCE_DIR) + "/tests/golden/storage/sweep.crank";

ScriptPlayer played_file(const std::string& file = kScript) {
  auto play = ScriptPlayer::open(file);
  EXPECT_TRUE(play) << play.error().detail;
  while (!play->done()) {
    const LabScene scene = play->next();
    EXPECT_FALSE(scene.outcome.error) << scene.outcome.error->detail;
  }
  return std::move(*play);
}

TEST(Sweep, ASingleMemberClusterSurvivesACrashAfterEveryStep) {
  const ScriptPlayer play = played_file();

  const auto report = sweep(play.session().interpreter().timeline(), {});

  ASSERT_TRUE(report) << report.error().detail;
  EXPECT_GE(report->steps, 300U);
  EXPECT_GE(report->crashes, 3 * report->steps);
  for (const SweepFinding& one : report->findings) {
    ADD_FAILURE() << "after step " << one.step << " (" << one.action << "), keep " << one.survivors
                  << ": " << one.what;
  }
}

// n3's held apply lane panics once it is released, which a recovery does. The other two members then settle without it.
TEST(Sweep, APanicDuringRecoveryIsAFinding) {
  const ScriptPlayer play =
      played_file(std::string(ORRERY_SOURCE_DIR) + "/labs/museum/B28a-removed-too-early.crank");
  const sim::Timeline& timeline = play.session().interpreter().timeline();
  std::size_t release = timeline.position();
  while (release > 0 && !holds_alternative<sim::ReleaseHold>(timeline.action_before(release)))
    --release;
  ASSERT_GT(release, 1U);

  const auto report =
      sweep(timeline, {.from = release - 1, .every = timeline.position(), .each_alone = true});

  ASSERT_TRUE(report) << report.error().detail;
  ASSERT_FALSE(report->findings.empty());
  const SweepFinding& first = report->findings.front();
  EXPECT_EQ(first.member, 1U);
  EXPECT_TRUE(first.what.starts_with("NobodyPanics: n3: failed to open snapshot backend"))
      << first.what;
}

TEST(Sweep, TornWritesAreTriedWhenMoreThanOneSectorIsUnsynced) {
  const ScriptPlayer play = played_file();
  const sim::Timeline& timeline = play.session().interpreter().timeline();
  sim::World world(timeline.config());
  std::size_t torn = 0;
  for (std::size_t step = 1; step <= timeline.position(); ++step) {
    ASSERT_TRUE(world.perform(timeline.action_before(step)));
    torn += sweep_policies(world).size() > 2 ? 1U : 0U;
  }
  EXPECT_GT(torn, 50U);
}

}  // namespace
}  // namespace orrery::course
