// Tests how far the ticks of Play go and how long they stay. No test waits: it adds up the times that it is told.
#include "gui/session/play_pace.h"

#include <algorithm>

#include "gui/session/explainer.h"
#include "narration/change_log.h"
#include "sim/world_lookups.h"
#include "tests/gui/session/headless_controller.h"

namespace orrery::gui {
namespace {

class Playing : public ::testing::Test {
 protected:
  struct Shown {
    std::string kind;
    int millis = 0;
  };

  void SetUp() override {
    on_.narrator().set_detail(scene::StepGranularity::Student);
    on_.type("cluster 3|until leader != none|settle");
  }

  // Plays until Play stops, or for this many milliseconds.
  std::vector<Shown> play(int at_most, std::size_t end = SIZE_MAX) {
    std::vector<Shown> out;
    while (total_of(out) < at_most) {
      const std::optional<int> stay = on_.stepper().play_tick(end);
      while (on_.run_deferred()) {
      }
      out.push_back({std::string(on_.cursor_narration().telling.sentence.kind), stay.value_or(0)});
      if (!stay) break;
    }
    return out;
  }

  static int total_of(const std::vector<Shown>& all) {
    int total = 0;
    for (const Shown& one : all) total += one.millis;
    return total;
  }

  static int millis_of(const std::vector<Shown>& all, std::string_view kind) {
    const auto found = std::ranges::find(all, kind, &Shown::kind);
    return found == all.end() ? 0 : found->millis;
  }

  HeadlessController on_;
};

TEST_F(Playing, AnElectionIsShownEventByEventAndItsOutcomeStaysLongest) {
  on_.type("crash leader");
  const std::vector<Shown> shown = play(20'000);
  ASSERT_NE(sim::leader_number(on_.world()), 0U);
  const auto outcome = std::ranges::find(shown, "leads", &Shown::kind);
  ASSERT_NE(outcome, shown.end());
  const auto is_event = [&](const Shown& one) {
    return one.millis >= 500 && one.millis < outcome->millis;
  };
  EXPECT_GE(std::count_if(shown.begin(), outcome, is_event), 3);
  EXPECT_EQ(outcome->millis, std::ranges::max(shown, {}, &Shown::millis).millis);
}

TEST_F(Playing, IdleTimePassesFasterThanRealTimeButNotWithoutBound) {
  for (const auto size : {scene::StepGranularity::Engineer, scene::StepGranularity::Notable}) {
    on_.narrator().set_detail(size);
    on_.type("run 1s");
    const Nanos before = on_.world().now();
    const int real = total_of(play(2'000));
    const std::int64_t simulated = (on_.world().now().value() - before.value()) / millis(1).value();
    EXPECT_GE(real, 2'000) << "Play has stopped";
    EXPECT_GE(simulated, 3 * real);
    EXPECT_LE(simulated, 5 * real);
  }
}

TEST_F(Playing, ElectionsThatKeepFailingDoNotRaceEither) {
  on_.type("crash n1|crash n2");
  const Nanos before = on_.world().now();
  const int real = total_of(play(30'000));
  EXPECT_LE((on_.world().now().value() - before.value()) / millis(1).value(), 5 * real);
}

TEST_F(Playing, BulkWorkIsHurriedAndTheFaultAfterItIsNot) {
  const std::size_t start = on_.position();
  on_.type("put k 0");
  const std::size_t after_one = on_.position();
  on_.type("repeat 100 put k %|crash n1|run 100ms");
  const std::size_t end = on_.position();
  on_.jump(start);
  const int one = total_of(play(1'000'000, after_one));
  const std::vector<Shown> rest = play(1'000'000, end);
  EXPECT_EQ(on_.position(), end);
  EXPECT_EQ(on_.branches().size(), 1U);
  EXPECT_LT(total_of(rest), 4 * one) << "for a hundred times the work";
  EXPECT_GE(millis_of(rest, "crash-keeps-log") + millis_of(rest, "crash-loses"), 2'000);
}

TEST_F(Playing, EachRequestOfTheUserIsShownInFull) {
  std::vector<int> commits;
  for (int i = 0; i < 6; ++i) {
    on_.type("put a 1 &");
    commits.push_back(millis_of(play(20'000), "committed"));
  }
  EXPECT_THAT(commits, ::testing::Each(2'000));
}

TEST_F(Playing, ItLingersOnARotationOfTheIntervalTree) {
  on_.type("watch a d|watch c h|watch f k &");
  std::optional<int> stay;
  for (int i = 0; i < 9 && !stay; ++i) {
    const std::optional<int> shown = on_.stepper().play_tick();
    const auto edits = on_.branch_summary().changes().all(narration::ChangeTopic::Tree);
    if (edits.size() == 3 && edits.back().position == on_.position()) stay = shown;
  }
  EXPECT_EQ(stay, 2'000);
}

TEST_F(Playing, ItWaitsWhileEveryMemberIsDownAndStopsAtABreakpoint) {
  on_.type("crash n1|crash n2|crash n3");
  EXPECT_GE(total_of(play(3'000)), 3'000);
  on_.type("restart n1|restart n2|break leader != none");
  EXPECT_EQ(play(60'000).back().millis, 0);
  EXPECT_TRUE(on_.interpreter().break_met());
}

TEST_F(Playing, TheSpeedScalesTheTimeAndNotTheStops) {
  on_.type("put a 1");
  const std::size_t end = on_.position();
  on_.jump(0);
  const std::vector<Shown> normal = play(1'000'000, end);
  on_.stepper().play_pace().set_speed(kNormalPlaySpeed - 1);
  on_.jump(0);
  const std::vector<Shown> slow = play(1'000'000, end);
  EXPECT_EQ(slow.size(), normal.size());
  EXPECT_EQ(total_of(slow), 2 * total_of(normal));
}

TEST_F(Playing, WhatWasPlayedCanBeSavedAsAScript) {
  on_.type("crash n2 at walBeforeSync --arm|put a 1 &");
  play(30'000);
  ASSERT_FALSE(on_.world().member(2).up());
  const Digest played = on_.world().digest();
  on_.type("save " + on_.path("played.crank"));
  HeadlessController again;
  again.type("include " + on_.path("played.crank"));
  EXPECT_EQ(again.world().digest(), played);
}

TEST_F(Playing, ALinkOfWhyStaysLongEnoughToBeRead) {
  on_.type("crash leader|until leader != none");
  Explainer& why = on_.explainer();
  why.open();
  on_.execute(why.apply("why play"));
  ASSERT_NE(why.headline_link(), nullptr);
  const auto words = static_cast<int>(split_fields(why.headline_link()->sentence).size());
  EXPECT_GT(why.link_millis(), words * 60'000 / 200);
}

}  // namespace
}  // namespace orrery::gui
