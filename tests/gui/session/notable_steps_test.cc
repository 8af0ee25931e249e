// Tests stepping to notable events, forward and back.
#include "tests/gui/session/headless_controller.h"

namespace orrery::gui {
namespace {

// Steps until nothing notable is coming, and returns what was printed. Back must then visit the same steps, and Step
// must visit them again in the recorded history.
std::string notable_events(HeadlessController& on) {
  on.narrator().set_detail(scene::StepGranularity::Notable);
  on.console.clear();
  std::vector<std::size_t> stops;
  while (stops.size() < 100 && on.stepper().step()) stops.push_back(on.position());
  const std::string out = on.console;
  EXPECT_LT(stops.size(), 100U) << out;
  for (std::size_t i = stops.size(); i > 1; --i) {
    EXPECT_TRUE(on.stepper().back());
    EXPECT_EQ(on.position(), stops[i - 2]) << out;
  }
  for (std::size_t i = 1; i < stops.size(); ++i) {
    EXPECT_TRUE(on.stepper().step());
    EXPECT_EQ(on.position(), stops[i]);
  }
  EXPECT_EQ(on.branches().size(), 1U);
  return out;
}

TEST(NotableSteps, TheFirstNotableStepIsTheElectionAndSteppingBackReturnsToTheStart) {
  HeadlessController on;
  ASSERT_TRUE(on.stepper().step_notable());
  on.type("expect leader != none | back | expect leader == none | forward");
  EXPECT_TRUE(on.stepper().back_notable());
  EXPECT_EQ(on.position(), 0U);
}

TEST(NotableSteps, TheCursorAndTheClockDoNotMoveWhenNoNotableEventIsComing) {
  HeadlessController on;
  on.files().explore();
  const std::string before = contents_of(on);
  EXPECT_FALSE(on.stepper().step_notable());
  EXPECT_THAT(on.error_message(), ::testing::HasSubstr("No notable event is coming"));
  EXPECT_EQ(contents_of(on), before);
}

TEST(NotableSteps, SteppingThroughAWriteStopsAtItsCommitAndItsResponse) {
  HeadlessController on;
  on.files().explore();
  on.type("put /registry/pods/default/a 1 &");
  EXPECT_THAT(notable_events(on), ::testing::ContainsRegex("Committed.*receives OK"));
}

TEST(NotableSteps, ACrashOfTheLeaderLeadsToAnElectionWithEverySeed) {
  for (int seed = 1; seed <= 8; ++seed) {
    HeadlessController on;
    on.type(text("cluster 3 --seed {} | until leader != none | settle | crash leader", seed));
    EXPECT_THAT(notable_events(on), ::testing::HasSubstr("becomes leader")) << seed;
  }
}

TEST(NotableSteps, WatchersSnapshotsLeasesAndErrorsAreNotable) {
  HeadlessController on;
  on.type(
      "cluster 3 --snapshot-count 8 | until leader != none | put a 1 | put a 2 | settle | watch a "
      "--rev 2 &");
  EXPECT_THAT(notable_events(on), ::testing::HasSubstr("to synced"));
  on.type("put a 3 | put a 4 | put a 5 &");
  EXPECT_THAT(notable_events(on), ::testing::HasSubstr("saves a snapshot"));
  on.type("get a --rev 99 &");
  EXPECT_THAT(notable_events(on), ::testing::HasSubstr("is rejected"));
  on.type("lease grant 15");
  EXPECT_THAT(notable_events(on), ::testing::HasSubstr("is revoked"));
}

TEST(NotableSteps, APartitionIsOneNotableEventAndABreakpointStopsTheSteppingEarly) {
  HeadlessController on;
  on.files().explore();
  const std::size_t start = on.position();
  on.type("partition leader");
  const std::size_t parted = on.position();
  on.type(text("jump {} | step notable", start));
  EXPECT_EQ(on.position(), parted);
  on.type(text("break steps == {} | step notable 5", parted + 2));
  EXPECT_EQ(on.position(), parted + 2);
}

TEST(TimelineMarkers, AreCompletedAfterLongWorkThatDoesNotMoveTheCursor) {
  HeadlessController controller;
  controller.type("step 5000");
  ASSERT_LT(controller.branch_summary().ranks().size(), 5'000U);
  controller.work("saving",
                  [&](const ProgressCallback& /*progress*/) { controller.run_deferred(); });
  while (controller.run_deferred()) {
  }
  EXPECT_EQ(controller.branch_summary().ranks().size(), 5'000U);
}

}  // namespace
}  // namespace orrery::gui
