// Tests what the user can do in the four views: step from change to change, walk a lookup, and crash at a batch. It
// also tests that the headline states the comparison of such a step and links to its line.
#include <gmock/gmock.h>

#include "gui/scene/actions/forms.h"
#include "gui/scene/comparisons/comparison.h"
#include "gui/scene/source/source_workspace.h"
#include "gui/session/scenario_panels.h"
#include "gui/session/timeline_strip.h"
#include "tests/gui/scene/shown_run.h"
#include "tests/gui/session/shown_screen.h"

namespace orrery::gui {
namespace {

class WorkInViews : public ::testing::Test {
 protected:
  using Size = scene::StepGranularity;

  WorkInViews() { on_.type("until leader != none|settle"); }

  const narration::Sentence& headline() {
    while (on_.run_deferred()) {
    }
    return on_.cursor_narration().telling.sentence;
  }
  // The second lines of the headlines, until nothing more changes in the view.
  std::vector<std::string> step_through(Size size) {
    on_.narrator().set_detail(size);
    std::vector<std::string> out;
    while (out.size() < 60 && on_.stepper().step()) out.push_back(headline().why);
    return out;
  }
  void step_to(Size size, const std::string& words) {
    on_.narrator().set_detail(size);
    for (int i = 0; i < 60 && !headline().why.contains(words); ++i)
      ASSERT_TRUE(on_.stepper().step());
    ASSERT_THAT(headline().why, ::testing::HasSubstr(words));
  }
  scene::Picture picture(const std::string& view) {
    headline();
    return draw_panel(on_, view, {830, 480});
  }
  void click(const std::string& view, std::string_view words) {
    const scene::Picture drawn = picture(view);
    const scene::Item* item = scene::item_named(drawn, words);
    ASSERT_NE(item, nullptr) << drawn.text_twin();
    on_.scenario_panels().apply(item->view_action);
  }

  HeadlessController on_;
};

TEST_F(WorkInViews, OneStepInTheTreeReachesTheLookupAndBackReturnsToTheLastInsertion) {
  on_.type("watch a d --via n1|watch f k --via n1|watch m r --via n1|put g 1 &");
  EXPECT_THAT(step_through(Size::InTree),
              ::testing::ElementsAre(::testing::StartsWith(
                  "The lookup of g visits 3 of 3 ranges, and finds 1 match.")));
  ASSERT_TRUE(on_.stepper().back());
  EXPECT_THAT(headline().why, ::testing::HasSubstr("[m, r)"));
}

TEST_F(WorkInViews, ALookupIsWalkedNodeByNode) {
  on_.type("watch a d --via n1|watch f k --via n1|watch m r --via n1");
  scene::Scene input = panel_scene(on_, "interval-tree", {830, 480});
  input.view = {.lookup = "g", .move = 2};
  const scene::Picture second = scene::picture_row("interval-tree").draw(on_, input);
  EXPECT_TRUE(
      scene::names(second, "The max of [a, d) is d, so every range in its subtree ends before g."));
  EXPECT_FALSE(scene::names(second, "The bar of [m, r)")) << "it has not been visited yet";
  scene::apply_view_action(input.view, second.gestures.at("step"));
  EXPECT_TRUE(
      scene::names(scene::picture_row("interval-tree").draw(on_, input), "[m, r) begins after g"));
}

TEST_F(WorkInViews, TheLogsCountCopiesUntilAMajorityCommitsAndTheHeadlineLinksToTheRule) {
  on_.type("put a 1 --via leader &");
  step_to(Size::InLogs, "counts entry 5 on 1 of 3 voters, and a majority is 2");
  EXPECT_TRUE(scene::names(picture("raft-logs"), "1 of 3 copies at index 5; too few"));
  step_to(Size::InLogs,
          "on 2 of 3 voters, and its term 2 is the leader's own. So it is committed.");
  EXPECT_TRUE(
      scene::names(picture("raft-logs"), "2 of 3 copies at index 5; own term 2: committed"));
  EXPECT_EQ(on_.narrator().headline_source().text,
            text("replication.cc:{}", on_.cursor_narration().comparison->line));
}

TEST_F(WorkInViews, WithoutTheRuleTheHeadlineSaysThatOneCopyWasCommittedAllTheSame) {
  on_.type("rule commit_quorum off|put a 1 --via leader &");
  step_to(Size::InLogs, "on 1 of 3 voters, and a majority is 2. Yet it commits the entry.");
}

TEST_F(WorkInViews, ASlowReaderFillsItsBuffersAndThenMissesACompaction) {
  on_.type("watch k --name w1 --slow --small-buffers --via n1|repeat 3 put k %");
  EXPECT_TRUE(scene::shows(picture("watchers"), "|channel|0 of 4 slots|"));
  on_.type("repeat 9 put k % &");
  step_to(Size::InWatchers,
          "w1's channel has 4 of its 4 slots in use. So the response does not fit.");
  EXPECT_THAT(headline().text, ::testing::HasSubstr("watcher w1 moves from synced to victims"));
  EXPECT_TRUE(scene::shows(picture("watchers"), "|channel|4 of 4 slots|"));
  EXPECT_TRUE(scene::shows(picture("watchers"), "|does not read|"));
  on_.type("run 10ms|repeat 3 put k late%|compact 16|resume w1");
  step_to(Size::InWatchers, "but the history begins at 16. So it is canceled.");
  EXPECT_TRUE(scene::shows(picture("watchers"), "|compacted below 16|"));
  EXPECT_TRUE(scene::shows(picture("watchers"), "|so it is canceled|"));
}

// Raft asks for its last snapshot, which ends at 18.
TEST(SnapshotInViews, ItReachesAsFarAsTheLeaderHasApplied) {
  HeadlessController on;
  on.type("cluster 3 --seed 11 --snapshot-count=8 --snapshot-catchup-entries=3|campaign n2|settle");
  on.type("put town oslo|settle|crash n1|repeat 17 put stock/% in --via n2|settle|restart n1");
  const auto is_sent = [&] { return !on.world().member(2).running().snap_send.transfers.empty(); };
  for (int i = 0; i < 400 && !is_sent(); ++i) on.execute("step phase 1");
  EXPECT_TRUE(scene::shows(draw_panel(on, "raft-logs", {830, 480}), "|snapshot through entry 22|"));
}

TEST_F(WorkInViews, ACompactionSaysWhyItKeepsOrDropsEachRecord) {
  on_.type("put a 1|put b 1|put a 2|del b|put c 1|compact 6 --via n1 &");
  step_to(Size::InRevisions, "still needs 2 of the 5 records up to revision 6");
  for (const char* words : {"to drop: replaced at 4", "to drop: deleted at 5",
                            "to drop: deleted before 6", "kept: still the value at 6"})
    EXPECT_TRUE(scene::names(picture("revisions"), words));
  EXPECT_FALSE(scene::shows(picture("revisions"), ", kept|")) << "the note says so already";
}

TEST_F(WorkInViews, AClickOnABatchCrashesThereWhetherItIsToComeOrPast) {
  on_.type("repeat 12 put a v%|compact 13 --batch-limit 4 --via n1 &");
  step_to(Size::InRevisions, "The key index still needs");
  click("revisions", "batch 2");
  EXPECT_TRUE(scene::names(picture("revisions"), "8 gone, 4 records up to it remain"));
  click("revisions", "batch 1");
  EXPECT_TRUE(scene::names(picture("revisions"), "4 gone, 8 records up to it remain"));
  EXPECT_EQ(on_.branches().size(), 2U);
}

TEST_F(WorkInViews, AFormActsWhereThePromptDoes) {
  on_.type("put a 1|put b 2");
  const std::size_t end = on_.position();
  on_.scenario_panels().apply("scenario open");
  on_.scenario_panels().apply("scenario line 3");
  ASSERT_LT(on_.position(), end);
  on_.scenario_panels().apply(kOpenFormAction);
  EXPECT_EQ(on_.position(), end);
}

TEST_F(WorkInViews, ChangingALineOpensItsFormOrElseItsText) {
  on_.type("put a 1|run 1s|get a");
  ScenarioPanels& panels = on_.scenario_panels();
  panels.apply("scenario open");
  while (panels.has_work()) panels.advance();
  const std::size_t count = panels.lines_model().rows.size();
  panels.apply(text("scenario change {}", count - 1));
  EXPECT_FALSE(panels.line_form());
  EXPECT_TRUE(panels.lines_model().draft);
  panels.apply(text("scenario change {}", count - 2));
  const auto lines = scene::form_commands(panels.line_form().value(), {{"value", "2"}});
  panels.apply(std::string(kChangeLineAction) + lines.value().front());
  EXPECT_EQ(panels.line_in_form(), 0U);
  EXPECT_EQ(panels.lines_model().rows.size(), count);
  EXPECT_EQ(panels.lines_model().row(count - 1).result, "a = 2");
}

TEST_F(WorkInViews, BeforeACompactionThatHasRunTheFormStillTakesAnotherBatchSize) {
  on_.type("repeat 9 put a %|mark before|compact 10|run 100ms|jump before");
  const auto lines = scene::form_commands(*scene::make_form("compact", on_.timeline(), {}),
                                          {{"point", "compactAfterCommitBatch"}});
  EXPECT_TRUE(on_.attempt(lines.value())) << on_.error_message();
}

TEST_F(WorkInViews, ScenarioSaysThatItsRowsAreOldWhileItReadsALongLine) {
  ScenarioPanels& panels = on_.scenario_panels();
  panels.apply("scenario open");
  on_.type("repeat 100 put a %");
  panels.advance();
  ASSERT_TRUE(panels.has_work());
  EXPECT_TRUE(panels.lines_model().is_outdated);
  while (panels.has_work()) panels.advance();
  EXPECT_FALSE(panels.lines_model().is_outdated);
}

TEST_F(WorkInViews, TheTimelineShortensAKeyByWholeSegments) {
  on_.type("put /registry/pods/default/web-12 Running");
  headline();
  EXPECT_TRUE(
      scene::names(draw_timeline(on_, panel_scene(on_, "timeline", {900, 70})), "put .../web-12"));
}

TEST_F(WorkInViews, ThePartitionFormOffersTheSilentKind) {
  const auto lines = scene::form_commands(*scene::make_form("partition", on_.world()),
                                          {{"first", "n1"}, {"silent", "1"}, {"heal", "1s"}});
  ASSERT_TRUE(lines);
  EXPECT_THAT(*lines, ::testing::ElementsAre("partition n1 --silent for 1s"));
  EXPECT_TRUE(on_.attempt(*lines)) << on_.error_message();
}

TEST_F(WorkInViews, ACrashAndItsRestartAreNotCountedAsTwoCrashes) {
  on_.type("repeat 30 put a %|crash n1|restart n1|repeat 30 put a %");
  headline();
  const scene::Picture line = draw_timeline(on_, panel_scene(on_, "timeline", {300, 70}));
  ASSERT_TRUE(scene::names(line, "n1 crashes"));
  EXPECT_FALSE(scene::shows(line, "\u00d72"));
}

TEST_F(WorkInViews, ARowOfScenarioShowsOnlyTheStartOfALargeValue) {
  on_.type("put k " + std::string(50'000, 'x'));
  on_.scenario_panels().apply("scenario open");
  while (on_.run_deferred() || on_.scenario_panels().has_work()) on_.scenario_panels().advance();
  ASSERT_FALSE(on_.scenario_panels().lines_model().rows.empty());
  const scene::ScenarioModel& model = on_.scenario_panels().lines_model();
  const scene::ScenarioRow& row = model.row(model.rows.size() - 1);
  EXPECT_LT(row.wording.size(), 300U);
  EXPECT_GT(row.text.size(), 50'000U);
}

}  // namespace
}  // namespace orrery::gui
