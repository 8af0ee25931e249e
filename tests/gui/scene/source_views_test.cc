// Tests the four views of the Source layout, by applying the actions and commands that their pictures offer.
#include <algorithm>
#include <set>
#include <string>

#include <gtest/gtest.h>

#include "base/safety_rules.h"
#include "base/text.h"
#include "compat/safety_rule_table.h"
#include "debugger/lines/step_trace.h"
#include "debugger/plain_code/plain_code.h"
#include "debugger/source/source_lookup.h"
#include "gui/scene/source/source_workspace.h"
#include "script/console/debugger/counterexample_run.h"
#include "tests/debugger/script/console/console_fixture.h"

namespace orrery::scene {
namespace {

using script::has;

class SourceViews : public testing::Test {
 protected:
  Picture picture(std::string_view panel, Size viewport_size = {800, 640}) {
    const sim::World& world = console_.interpreter.world();
    return workspace_.draw(panel, console_.interpreter, 0,
                           {.now = world, .before = world, .viewport_size = viewport_size});
  }

  void apply(std::string_view panel, std::string_view action) {
    console_.run(workspace_.apply(panel, action, console_.interpreter, 0));
  }

  void click(std::string_view panel, std::string_view text) {
    for (const Item& item : picture(panel).items) {
      if (!has(item.name, text)) continue;
      apply(panel, item.view_action);
      if (item.is_button) console_.run(item.command);
      return;
    }
    FAIL() << text << " is not in\n" << picture(panel).text_twin();
  }

  void play_to_the_next_stop() {
    while (workspace_.is_playing()) apply("counterexample", "tick");
  }

  bool omits_commit_rule(std::uint32_t no) const {
    return console_.interpreter.world().member(no).plan().omitted_rules.has(
        SafetyRule::CommitOwnTerm);
  }

  script::TestConsole console_ = script::elected();
  SourceWorkspace workspace_;
};

TEST_F(SourceViews, AStepShowsItsFunctionsInOrderAndItsConditionsInline) {
  console_.run("break change n1.commit\nput a 1 &\ncontinue\ndelete\nsettle");
  apply("safety-rules", "rule commit_own_term");
  click("source", "Go to the previous execution");
  const std::string functions = picture("step-functions").text_twin();
  EXPECT_LT(functions.find("receive_raft"), functions.find("on_append_accepted"));
  EXPECT_LT(functions.find("on_append_accepted"), functions.find("maybe_commit"));
  const std::size_t rows = picture("step-functions").items.size();
  click("step-functions", "receive_raft in ");
  EXPECT_EQ(picture("step-functions").items.size(), rows) << "a click rearranges no row";
  click("step-functions", "on_append_accepted in ");
  EXPECT_EQ(picture("source").subtitle, "core/cluster/raft/replication.cc");

  click("step-functions", "maybe_commit in ");
  const std::string code = picture("source").text_twin();
  EXPECT_TRUE(has(code, "maybeCommit")) << code;
  EXPECT_TRUE(has(code, "committed 4 \u2192 5")) << code;
  apply("source", "lookup nonsense");
  EXPECT_TRUE(has(picture("source").text_twin(), "has no function"));
}

TEST_F(SourceViews, ANameLeadsToItsDefinitionAndBack) {
  apply("source", "lookup on_vote_request");
  click("source", "The definition of is_up_to_date");
  EXPECT_NE(picture("source").subtitle, "core/cluster/raft/election.cc");
  click("source", "Go back to election.cc:");
  EXPECT_EQ(picture("source").subtitle, "core/cluster/raft/election.cc");
}

TEST_F(SourceViews, TypingANameLeavesOnePlaceToReturnTo) {
  apply("source", "open on_vote_request");
  for (const std::string typed : {"commi", "commit", "commit_t", "commit_to"})
    apply("source", "lookup " + typed);
  EXPECT_EQ(picture("source").subtitle, "core/cluster/raft/log.cc");
  apply("source", "return");
  EXPECT_EQ(picture("source").subtitle, "core/cluster/raft/election.cc");
}

TEST_F(SourceViews, ALineStepMovesTheCodeTheCallsAndTheVariablesButNotTheWorld) {
  console_.run("break change n1.commit\nput a 1 &\ncontinue");
  const std::size_t position = console_.interpreter.timeline().position();
  const std::string first = picture("variables").subtitle;
  click("source", "Out: ");
  EXPECT_NE(picture("variables").subtitle, first);
  const std::string caller = picture("variables").subtitle;
  click("source", "Line back: ");
  click("source", "Over: ");
  EXPECT_EQ(picture("variables").subtitle, caller);
  EXPECT_EQ(console_.interpreter.timeline().position(), position);
}

TEST_F(SourceViews, VariablesOpensAMapByItsKeysAndTakesExpressions) {
  console_.run("break change leader.commit\nput a 1 &\ncontinue");
  apply("source", "lookup maybe_commit");
  for (int i = 0; i < 10 && !has(picture("variables").text_twin(), "log.committed"); ++i)
    apply("source", "line over");
  click("variables", "n2 = match");
  apply("variables", "filter progress[n2].next; leader.commit; raft.nothing");
  const std::string shown = picture("variables").text_twin();
  for (const char* row : {"log.committed = 4 \u2192 5", "more in raft", "state = Replicate",
                          "progress[n2].next = 6", "leader.commit = 5", "it has config, term"}) {
    EXPECT_TRUE(has(shown, row)) << row << " is not in\n" << shown;
  }
}

TEST_F(SourceViews, VariablesShowsWhatTheKeyIndexFound) {
  console_.run("put a 1\nsettle\nbreak function Store::put\nput a 2 &\ncontinue");
  for (int i = 0; i < 3; ++i) apply("source", "line over");
  apply("variables", "filter before.version");
  const std::string shown = picture("variables").text_twin();
  EXPECT_TRUE(has(shown, "before.version = 1")) << shown;
}

TEST_F(SourceViews, HomeReturnsFromEveryVisit) {
  console_.run("break change leader.commit\nput a 1 &\ncontinue");
  const std::string start = picture("source").subtitle;
  apply("source", "open on_vote_request");
  apply("source", "open count_down");
  EXPECT_NE(picture("source").subtitle, start);
  apply("source", "home");
  EXPECT_EQ(picture("source").subtitle, start);
}

TEST_F(SourceViews, ThePanelsOnSafetyRulesAreAskedForWhenARuleIsChosen) {
  const rule_catalog::RuleLocation line =
      rule_catalog::source_lines_of(SafetyRule::OneVotePerTerm).front();
  apply("source", text("open {}:{}", line.file, line.line));
  EXPECT_TRUE(workspace_.take_needed_panels().empty());
  click("source", "without the safety rule one_vote_per_term");
  EXPECT_EQ(workspace_.take_needed_panels(),
            (std::vector<std::string>{"safety-rules", "counterexample"}));
  EXPECT_EQ(picture("counterexample").subtitle, "one_vote_per_term");
}

TEST_F(SourceViews, TheGutterSetsNarrowsAndRemovesABreakpoint) {
  click("safety-rules", "Commit own term only. Without");
  click("source", "a click sets a breakpoint; shown");
  click("source", "Stop if taken");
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
  EXPECT_EQ(console_.interpreter.marks().all().size(), 1U);
}

TEST_F(SourceViews, ScrollingReachesBothEndsOfAFile) {
  apply("source", "lookup apply_lane.cc");
  EXPECT_FALSE(picture("source").gestures.contains("up"));
  apply("source", picture("source").gestures.at("end"));
  EXPECT_TRUE(has(picture("source").text_twin(), "}  // namespace orrery::server"));
  EXPECT_FALSE(picture("source").gestures.contains("down"));
}

TEST_F(SourceViews, NoItemOverflowsASmallPanel) {
  apply("source", "lookup apply_lane.cc");
  apply("source", picture("source").gestures.at("end"));
  for (const SourcePanelRow& panel : kSourcePanels) {
    for (const Size viewport_size : {Size(0, 0), Size(80, 40), Size(240, 120), Size(370, 360)}) {
      for (const Item& item : picture(panel.name, viewport_size).items) {
        EXPECT_LE(item.area.right(), viewport_size.width() + 1) << panel.name << ": " << item.name;
        EXPECT_LE(item.area.bottom(), viewport_size.height() + 1)
            << panel.name << ": " << item.name;
      }
    }
  }
}

TEST_F(SourceViews, TracingIsHiddenUntilTheFileIsShownAsWritten) {
  apply("source", "lookup maybe_commit");
  EXPECT_TRUE(has(picture("source").text_twin(), "if (entry_term != raft.term)"));
  EXPECT_FALSE(has(picture("source").text_twin(), "by_rule("));
  click("source", "Show as written");
  EXPECT_TRUE(has(picture("source").text_twin(), "by_rule("));
}

TEST_F(SourceViews, ABugIsFoldedUnlessItIsOpenedOrOn) {
  const auto shows_bug = [&] {
    return has(picture("source").text_twin(), "bug_commit_half_of_txn(");
  };
  apply("source", "lookup run_one_operation");
  EXPECT_FALSE(shows_bug());
  click("source", "does not run: bug TxnEndBeforePanic is off");
  EXPECT_TRUE(shows_bug());
  click("source", "Fold the code");
  EXPECT_FALSE(shows_bug());
  console_.run("cluster 1 --bug txn_end_before_panic");
  apply("source", "lookup run_one_operation");
  EXPECT_TRUE(shows_bug());
  apply("source", "lookup bug_commit_half_of_txn");
  EXPECT_EQ(picture("source").subtitle, "core/cluster/server/simulator/bugs.cc");
}

using FunctionSet =
    std::set<std::pair<const debugger::SourceFile*, const debugger::SourceFunction*>>;

FunctionSet functions_of_a_put(script::TestConsole& console) {
  console.run("settle\nput a 1 &");
  sim::World world = console.interpreter.world();
  FunctionSet functions;
  for (int step = 0; step < 100; ++step) {
    const sim::Action action = *world.next();
    for (const GuardRecord& line : debugger::trace_step(world, action).guards) {
      const debugger::SourceFile* file = debugger::source_file(line.file);
      if (line.file.starts_with("core/cluster"))
        functions.emplace(file, file->function_at(line.line));
    }
    EXPECT_TRUE(world.perform(action));
  }
  EXPECT_EQ(world.member(1).running().store.current_revision(), 2);
  return functions;
}

TEST_F(SourceViews, TheFunctionsOfAPutShowNoTracingAndNoBug) {
  const FunctionSet functions = functions_of_a_put(console_);
  const plain_code::FoldOptions options{console_.interpreter.world().member(1).behavior()};
  int written = 0;
  int plain = 0;
  for (const auto& [file, function] : functions) {
    written += static_cast<int>(function->last_line - function->first_line + 1);
    for (const plain_code::PlainLine& line : plain_code::folded(file->lines(), options)) {
      if (line.first_line < function->first_line || line.first_line > function->last_line) continue;
      ++plain;
      for (const char* word : {"guards", "has_bug", "bug_", ".note("}) {
        EXPECT_FALSE(has(line.code, word)) << file->path() << ":" << line.first_line << line.code;
      }
    }
  }
  EXPECT_LT(plain, written);
  RecordProperty("functions", static_cast<int>(functions.size()));
  RecordProperty("lines_as_written", written);
  RecordProperty("plain_lines", plain);
}

}  // namespace
}  // namespace orrery::scene
