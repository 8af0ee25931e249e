// Tests the timeline's flags and snapshots, and that its labels can be read and clicked.
#include "gui/scene/timeline/key_events_line.h"
#include "tests/gui/scene/shown_run.h"

namespace orrery::scene {
namespace {

Picture flagged_timeline(const ShownRun& run, Size size,
                         const std::vector<TimelineFlag>& flags = {}) {
  const Scene scene = run.scene(size);
  return draw_landmarks(run.timeline(), run.branch_summary(), *scene.steps, scene, flags);
}

std::string command_under(const Picture& picture, const Shape& label) {
  const int item = picture.item_at(label.at.centre());
  return item < 0 ? "" : picture.items[static_cast<std::size_t>(item)].command;
}

void expect_clear_labels(const Picture& picture) {
  for (const Shape& label : picture.shapes) {
    if (label.kind != Shape::Kind::Text) continue;
    EXPECT_TRUE(label.face != Face::Label || !command_under(picture, label).empty()) << label.text;
    for (const Shape& line : picture.shapes) {
      if (line.kind != Shape::Kind::Line) continue;
      EXPECT_FALSE(line.at.normalized()
                       .adjusted(-0.5, -0.5, 0.5, 0.5)
                       .intersects(label.at.adjusted(0, 2, -2, -2)))
          << "a line crosses " << label.text;
    }
  }
}

TEST(TimelineLabels, NoLineCrossesALabelOnRandomRunsWithBranches) {
  for (std::uint64_t seed = 1; seed <= 6; ++seed) {
    std::mt19937_64 random(seed);
    ShownRun run(3, seed);
    for (int i = 0; i < 40 && !HasFailure(); ++i) {
      SCOPED_TRACE(text("seed {}, line {}", seed, i));
      run.attempt(i % 7 == 6 ? "back 2" : random_line(random, 3));
      const std::size_t now = run.timeline().position();
      for (const Size size : {Size(360, 64), Size(1100, 64), Size(1100, 88)}) {
        const Picture picture =
            flagged_timeline(run, size, {{now / 2, "here"}, {now / 2, "", true}, {now, "end"}});
        expect_clear_labels(picture);
        expect_legible(picture, size);
      }
    }
  }
}

TEST(TimelineLabels, ALabelLeadsToTheStepOfItsIcon) {
  ShownRun run;
  run.run("crash n2\nrun 1s");
  const std::size_t restart = run.timeline().position() + 1;
  run.run("restart n2\nrun 1s");
  const Picture picture = flagged_timeline(run, {1100, 64});
  ASSERT_TRUE(shows(picture, "|n2 restarts|"));
  EXPECT_EQ(command_under(picture, *std::ranges::find(picture.shapes, "n2 restarts", &Shape::text)),
            text("jump {}", restart));
}

TEST(TimelineLabels, FrequentSnapshotsDoNotSplitAWorkload) {
  ShownRun run;
  run.run("cluster 3 --snapshot-count=2\nuntil leader != none\nrepeat 60 put k% v");
  EXPECT_TRUE(names(flagged_timeline(run, {1100, 64}), "saves a snapshot up to entry"));
  EXPECT_TRUE(shows(flagged_timeline(run, {1100, 64}), "59 requests"));
}

}  // namespace
}  // namespace orrery::scene
