// Tests the four views of the Source workspace, by applying the actions and commands that their pictures offer.
#include <algorithm>
#include <string>

#include <gtest/gtest.h>

#include "base/safety_rules.h"
#include "base/text.h"
#include "compat/safety_rule_table.h"
#include "gui/scene/source/source_workspace.h"
#include "tests/script/console/console_fixture.h"

namespace orrery::scene {
namespace {

using script::has;

class SourceViews : public testing::Test {
 protected:
  Picture picture(std::string_view panel, Size room = {800, 640}) {
    const sim::World& world = console_.interpreter.world();
    return workspace_.draw(panel, console_.interpreter, 0,
                           {.now = world, .before = world, .room = room});
  }

  void apply(std::string_view panel, std::string_view action) {
    console_.run(workspace_.apply(panel, action, console_.interpreter, 0));
  }

  void click(std::string_view panel, std::string_view words) {
    for (const Item& item : picture(panel).items) {
      if (!has(item.name, words)) continue;
      apply(panel, item.view_action);
      if (item.is_button) console_.run(item.command);
      return;
    }
    FAIL() << words << " is not in\n" << picture(panel).text_twin();
  }

  void play_to_the_next_stop() {
    while (workspace_.is_playing()) apply("counterexample", "tick");
  }

  bool omits_commit_rule(std::uint32_t no) const {
    return console_.interpreter.world().member(no).plan().omitted_rules.has(
        SafetyRule::CommitOwnTerm);
  }

  script::Stepping console_ = script::elected();
  SourceWorkspace workspace_;
};

TEST_F(SourceViews, AStepShowsItsFunctionsInOrderAndItsConditionsInline) {
  console_.run("break change n1.commit\nput a 1 &\ncontinue\ndelete\nsettle");
  apply("source", "lookup maybe_commit");
  click("source", "Go to the previous execution");
  apply("source", "lookup on_append_accepted");
  EXPECT_EQ(picture("source").subtitle, "core/cluster/raft/leader.cc");
  const std::string functions = picture("step-functions").text_twin();
  EXPECT_LT(functions.find("receive_raft"), functions.find("on_append_accepted"));
  EXPECT_LT(functions.find("on_append_accepted"), functions.find("maybe_commit"));
  click("step-functions", "maybe_commit");
  const std::string code = picture("source").text_twin();
  EXPECT_TRUE(has(code, "maybeCommit")) << code;
  EXPECT_TRUE(has(code, "committed 5)")) << code;
  apply("source", "lookup nonsense");
  EXPECT_TRUE(has(picture("source").text_twin(), "has no function"));
}

TEST_F(SourceViews, TheGutterSetsNarrowsAndRemovesABreakpoint) {
  click("safety-rules", "Commit own term only. Without");
  click("source", "a click sets a breakpoint; shown");
  click("source", "Stop if false");
  click("source", "Stop on n2");
  ASSERT_EQ(console_.interpreter.breakpoints().size(), 1U);
  EXPECT_TRUE(to_text(console_.interpreter.breakpoints()[0].trigger).ends_with(" is false on n2"));
  click("source", "a click removes it");
  EXPECT_TRUE(console_.interpreter.breakpoints().empty());
}

TEST_F(SourceViews, ASafetyRuleCanBeToggledOnOneMemberOrOnAll) {
  click("safety-rules", "Switch safety rules on or off for n2");
  click("safety-rules", "Switch off: Commit own term only");
  EXPECT_TRUE(omits_commit_rule(2) && !omits_commit_rule(1));
  EXPECT_TRUE(has(picture("safety-rules").text_twin(), "Commit own term only, off on n2"));
  click("safety-rules", "Switch safety rules on or off for all");
  click("safety-rules", "Switch on: Commit own term only");
  click("counterexample", "Switch the rule off in my cluster");
  EXPECT_TRUE(omits_commit_rule(1) && omits_commit_rule(2) && omits_commit_rule(3));
}

TEST_F(SourceViews, ACounterexamplePlaysEventByEventAndStopsWhenTheUserMovesTheCursor) {
  click("counterexample", "Play this counterexample");
  EXPECT_EQ(console_.interpreter.timeline().position(), 0U);
  apply("counterexample", "tick");
  apply("counterexample", "tick");
  EXPECT_TRUE(has(picture("counterexample").text_twin(), "; current\n3. "));
  console_.run("back");
  apply("counterexample", "tick");
  EXPECT_FALSE(workspace_.is_playing());
  click("counterexample", "Play this counterexample");
  play_to_the_next_stop();
  EXPECT_TRUE(console_.interpreter.timeline().at_tip());
  EXPECT_FALSE(console_.interpreter.found_violations().empty());
}

TEST_F(SourceViews, ACounterexamplesViolationIsShownOnlyWhileItsRunIsOpen) {
  for (const server::SafetyRuleRow& row : server::safety_rule_table()) {
    apply("safety-rules", text("rule {}", row.name));
    const std::string shown = picture("counterexample").text_twin();
    EXPECT_TRUE(has(shown, "An example, not your run")) << shown;
  }
  apply("safety-rules", "rule commit_own_term");
  EXPECT_FALSE(has(picture("counterexample").text_twin(), "is violated"));
  click("counterexample", "An example, not your run");
  EXPECT_TRUE(has(picture("counterexample").text_twin(), "Leader Completeness is violated"));
  console_.run("jump 20\ncrash n1");
  EXPECT_FALSE(has(picture("counterexample").text_twin(), "is violated"));
}

TEST_F(SourceViews, TheCounterexamplePanelShowsTheSafetyRuleToggledOrSelectedLast) {
  EXPECT_EQ(picture("counterexample").subtitle, "commit_own_term");
  console_.run("rule one_vote_per_term off\nstep 5");
  EXPECT_EQ(picture("counterexample").subtitle, "one_vote_per_term");
  apply("safety-rules", "rule commit_own_term");
  console_.run("step");
  EXPECT_EQ(picture("counterexample").subtitle, "commit_own_term");
  console_.run("rule one_vote_per_term on");
  EXPECT_EQ(picture("counterexample").subtitle, "one_vote_per_term");
}

TEST_F(SourceViews, PlayingACounterexampleAgainStaysInItsRun) {
  console_.run("counterexample commit_own_term\nmark mine");
  click("counterexample", "Play this counterexample");
  EXPECT_EQ(console_.interpreter.timeline().position(), 0U);
  EXPECT_EQ(console_.interpreter.marks().size(), 1U);
}

TEST_F(SourceViews, ScrollingReachesBothEndsOfAFileAndAnySizeCanBeDrawn) {
  apply("source", "lookup apply_lane.cc");
  EXPECT_FALSE(picture("source").gestures.contains("up"));
  apply("source", picture("source").gestures.at("end"));
  EXPECT_TRUE(has(picture("source").text_twin(), "}  // namespace orrery::server"));
  EXPECT_FALSE(picture("source").gestures.contains("down"));
  for (const SourcePanelRow& panel : kSourcePanels) {
    for (const Size room : {Size(0, 0), Size(80, 40), Size(240, 120), Size(370, 360)}) {
      for (const Item& item : picture(panel.name, room).items) {
        EXPECT_LE(item.area.right(), room.width() + 1) << panel.name << ": " << item.name;
        EXPECT_LE(item.area.bottom(), room.height() + 1) << panel.name << ": " << item.name;
      }
    }
  }
}

}  // namespace
}  // namespace orrery::scene
