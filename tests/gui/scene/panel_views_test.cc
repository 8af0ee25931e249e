// Tests the rules that all registered views share, and the Messages and Metrics views, the timeline's
// grouping, and what the views show of crashed members and learners.
#include "gui/scene/base/canvas.h"
#include "gui/scene/queries/invariant_status.h"
#include "gui/scene/timeline/key_events_line.h"
#include "tests/gui/scene/shown_run.h"

namespace orrery::scene {
namespace {

Picture timeline_of(const ShownRun& run, Size viewport_size = {1250, 64}) {
  const Scene scene = run.scene(viewport_size);
  return draw_landmarks(run.timeline(), run.branch_summary(), *scene.steps, scene);
}

TEST(PanelViews, AreLegibleFromTheSmallestPanelToAFullScreen) {
  for (const int members : {1, 3, 9}) {
    ShownRun run(members);
    run.run("put a 1\nback 3\nrepeat 30 put /registry/pods/default/web-% running");
    for (const char* line : {"put hello world &\nstep 14", "crash n1", "restart n1\nstep 9"}) {
      run.run(line);
      for (const char* name : {"messages", "storage", "after-crash", "disk", "pages", "metrics",
                               "compare", "clients", "evidence"}) {
        for (const Size viewport_size :
             {kSmallestPanel, Size(360, 420), Size(500, 250), Size(1920, 900)}) {
          SCOPED_TRACE(
              text("{} of {} after {}, {} wide", name, members, line, viewport_size.width()));
          expect_legible(run.draw(name, viewport_size), viewport_size);
        }
      }
    }
  }
}

TEST(PanelViews, TheNamesOfALabsFocusResolveToViews) {
  for (const auto& [alias, name] :
       {std::pair("stage", "cluster"), {"members", "metrics"}, {"key-index", "revisions"}}) {
    EXPECT_STREQ(picture_row(alias).name, name);
  }
  EXPECT_EQ(find_picture_row("no-such-view"), nullptr);
}

TEST(PanelViews, ALongTableScrollsInsideItsPanel) {
  ShownRun run;
  run.run("repeat 40 put k% v");
  const Size viewport_size(700, 200);
  EXPECT_EQ(run.draw("clients", viewport_size).size, viewport_size);
  EXPECT_TRUE(names(run.draw("clients", viewport_size), "put k40 v"));
  apply_view_action(run.view, "toggle c1");
  apply_view_action(run.view, "row 0");
  EXPECT_TRUE(names(run.draw("clients", viewport_size), "put k1 v"));
  EXPECT_FALSE(names(run.draw("clients", viewport_size), "put k40 v"));
}

TEST(PanelViews, TheClusterLogAndMetricsViewsLabelALearner) {
  ShownRun run;
  run.run(kAddLearner);
  for (const char* line : {"step 3", "run 2s"}) {
    run.run(line);
    for (const char* name : {"cluster", "raft-logs", "metrics"}) {
      EXPECT_TRUE(shows(run.draw(name), "|learner")) << name << " after " << line;
    }
  }
}

TEST(PanelViews, ACrashedMemberShowsAnOldKeyBehindAHundredNewerRevisions) {
  ShownRun run;
  run.run("put old 1\nrepeat 100 put k v\nrun 1s\ncrash n1");
  EXPECT_TRUE(names(run.draw("revisions", {580, 305}), "old at revision 2, put 1"));
  apply_view_action(run.view, "filter old");
  EXPECT_TRUE(names(run.draw("revisions", {580, 305}), "old at revision 2, put 1"));
}

TEST(PanelViews, ARecordShowsItsValueAndSpellsOutItsVersion) {
  ShownRun run;
  run.run("put k v2\nsettle");
  EXPECT_TRUE(shows(run.draw("revisions"), "|\"v2\"|"));
  EXPECT_TRUE(names(run.draw("revisions"), "version 1"));
}

TEST(PanelViews, TheWatchersViewDoesNotCountAWatcherThatACompactionCanceled) {
  ShownRun run;
  run.run("repeat 3 put k %\ncompact 4\nwatch k --rev=1 --via n2 --name w1 &\npause w1\nrun 300ms");
  ASSERT_EQ(run.world().member(2).running().watches.watchers().size(), 1U);
  EXPECT_FALSE(names(run.draw("watchers"), "n2 has"));
  run.member = 2;
  EXPECT_EQ(run.draw("watchers").subtitle, "0 watchers");
}

TEST(PanelViews, ScrollingReachesTheLastWatcherAndOffScreenOnesAreNotDrawn) {
  ShownRun run;
  run.run("repeat 100 watch k% --via n1 &\nsettle");
  run.run("step");
  const Picture top = run.draw("watchers", {740, 300});
  EXPECT_FALSE(shows(top, "k100"));
  apply_view_action(run.view, top.gestures.at("end"));
  EXPECT_TRUE(shows(run.draw("watchers", {740, 300}), "k100"));
}

TEST(PanelViews, TheInvariantSummaryNeverCallsAnUncheckedInvariantFine) {
  std::vector<CheckStatus> lights(3);
  EXPECT_EQ(summarize_invariants(lights).text, "Invariants: all 3 hold");
  lights[0].state = CheckStatus::State::Unknown;
  EXPECT_EQ(summarize_invariants(lights).text, "Invariants: 2 hold, 1 not checked yet");
  lights[1].state = CheckStatus::State::Healed;
  EXPECT_TRUE(summarize_invariants(lights).is_violated);
}

TEST(TimelineGroups, RepeatedMarkersBecomeOneWithACount) {
  ShownRun run;
  run.run("repeat 3 put k %\ncompact 4\nrepeat 40 watch k --rev=1 --client c2 &\nrun 1s");
  EXPECT_TRUE(shows(timeline_of(run), "|c2: ErrCompacted \u00d740|"));
  EXPECT_FALSE(names(timeline_of(run), "requests in progress"));
}

TEST(TimelineGroups, NoFaultIsHiddenHoweverCrowdedTheLineIs) {
  ShownRun run;
  for (int i = 0; i < 30; ++i) run.run("crash n2\nrestart n2\nput k v --via n3");
  for (const Size viewport_size : {Size(360, 64), Size(1250, 64), Size(1250, 88)}) {
    const Picture picture = timeline_of(run, viewport_size);
    const std::string all = picture.text_twin();
    int crashes = 0;
    for (auto at = all.find("n2 crashes"); at != all.npos; at = all.find("n2 crashes", at + 1)) {
      ++crashes;
    }
    EXPECT_EQ(crashes, 30) << viewport_size.width();
    EXPECT_NE(std::ranges::find(picture.shapes, Icon::Bolt, &Shape::icon), picture.shapes.end());
    expect_legible(picture, viewport_size);
  }
}

TEST(TimelineGroups, ABranchedTimelineStaysLegibleAtASmallHeight) {
  ShownRun run;
  run.run("put a 1\nback 5\nput b 2");
  expect_legible(timeline_of(run), {1250, 64});
  EXPECT_TRUE(shows(timeline_of(run), "|main|"));
}

TEST(MessagesView, MarksTheCausesAndEffectsOfTheStepAtTheCursor) {
  ShownRun run;
  run.run("hold n3->n2\nput hello world1 &\nuntil leader.last > leader.commit within 1s");
  run.run("release\nuntil leader.commit == leader.last within 1s");
  const std::size_t commit = run.timeline().position();
  run.run(text("settle\njump {}", commit));
  const Picture picture = run.draw("messages", {500, 900});
  EXPECT_TRUE(item_named(picture, "c1 to n1: put hello")->name.ends_with("a cause of this step"));
  EXPECT_TRUE(item_named(picture, "n1 to c1: ")->name.ends_with("an effect of this step"));
  const auto is_copy = [](const Item& item, bool is_cause) {
    return script::has(item.name, ": AppendEntries 5 ") &&
           script::has(item.name, "a cause") == is_cause;
  };
  EXPECT_EQ(
      std::ranges::count_if(picture.items, [&](const Item& one) { return is_copy(one, true); }), 1)
      << "one follower's copy made the majority:\n"
      << picture.text_twin();
  EXPECT_FALSE(names(picture, "MsgHeartbeat"));
  EXPECT_TRUE(shows(picture, "|committed 5|"));
}

TEST(MessagesView, ShowsMessagesFromBeforeAnIdlePeriodAndOnlyThoseOfTheCurrentBranch) {
  ShownRun run;
  const std::size_t fork = run.timeline().position();
  run.run("put first 1\nrun 20s");
  EXPECT_TRUE(names(run.draw("messages"), "put first 1"));
  run.run(text("jump {}\nput second 2\nrun 1s", fork));
  EXPECT_TRUE(names(run.draw("messages"), "put second 2"));
  EXPECT_FALSE(names(run.draw("messages"), "put first 1"));
}

TEST(MessagesView, ShowsFaultsAndMessagesInFlightOrLost) {
  ShownRun run;
  run.run("crash n2\nput a 1 &");
  const Picture sent = run.draw("messages");
  EXPECT_TRUE(shows(sent, "|n2 crashes|"));
  ASSERT_TRUE(names(sent, "c1 to n1: put a 1 (put a 1), in flight"));
  run.run("perform drop " + item_named(sent, "in flight")->ref.text);
  EXPECT_TRUE(names(run.draw("messages"), "put a 1), lost at step"));
}

TEST(MetricsView, MarksMetricsThatDifferBetweenMembersAndShowsTheAlert) {
  ShownRun run;
  EXPECT_FALSE(names(run.draw("metrics"), "\u2260"));
  run.run("hold n2 apply\nrepeat 6 put key% v\nrun 2s");
  EXPECT_TRUE(names(run.draw("metrics"), "n2, follower, term 2, raft index 10, applied \u2260 4"));
  EXPECT_TRUE(names(run.draw("metrics"), "n1 6, n2 0, n3 6; difference 6, alert"));
}

TEST(MetricsView, ScrollingRightReachesTheIdColumnInANarrowPanel) {
  ShownRun run;
  const Size viewport_size(360, 200);
  for (int i = 0; i < 12 && run.draw("metrics", viewport_size).gestures.contains("right"); ++i) {
    apply_view_action(run.view, run.draw("metrics", viewport_size).gestures.at("right"));
  }
  EXPECT_TRUE(shows(run.draw("metrics", viewport_size), "|ID|"));
}

}  // namespace
}  // namespace orrery::scene
