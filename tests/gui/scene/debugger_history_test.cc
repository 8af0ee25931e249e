// Tests what the debugger derives from the steps of a run: the timeline's marks, the step at which a
// fault began, and the member that each view follows.
#include <algorithm>
#include <fstream>
#include <limits>
#include <set>

#include <gtest/gtest.h>

#include "gui/scene/actions/context_actions.h"
#include "gui/scene/actions/run_until_targets.h"
#include "gui/scene/base/canvas.h"
#include "gui/scene/cluster/cluster_model.h"
#include "gui/scene/debugger/log_window.h"
#include "gui/scene/queries/inspect.h"
#include "gui/scene/timeline/key_events_line.h"
#include "gui/scene/views/views.h"
#include "source_dir.h"
#include "tests/debugger/script/console/console_fixture.h"
#include "tests/gui/scene/shown_run.h"

namespace orrery::scene {
namespace {

class DebuggerHistory : public ::testing::Test {
 protected:
  const sim::World& world() const { return console_.interpreter.world(); }
  const sim::Timeline& timeline() const { return console_.interpreter.timeline(); }

  void run(std::string_view lines) {
    console_.run(lines);
    steps_.update(timeline());
  }

  Scene scene(Size viewport_size = {580, 305}) const {
    return {.now = world(), .before = world(), .viewport_size = viewport_size, .steps = &steps_};
  }

  Picture timeline_picture() {
    summary_.follow(timeline(), std::numeric_limits<std::size_t>::max());
    return draw_landmarks(timeline(), summary_, steps_, scene({1250, 62}));
  }

  script::TestConsole console_ = script::elected();
  StepIndex steps_;
  narration::BranchSummary summary_;
};

TEST_F(DebuggerHistory, TheTimelineFoldsAWorkloadAndLabelsTheFaults) {
  run("workload --keys 40 --watchers 30 --updates 0 --deletes 0\npause w1\ncompact 20\nsettle");
  run("crash n2\nput /registry/pods/default/web-7 Running");
  const Picture picture = timeline_picture();
  std::string written;
  for (const Shape& shape : picture.shapes) written += shape.text + "|";
  for (const char* label :
       {"40 requests, 30 watchers|", "w1 paused|", "compact 20|", "n2 crashes|", "/web-7|"}) {
    EXPECT_TRUE(script::has(written, label)) << label << " is not in " << written;
  }
  EXPECT_LT(picture.shapes.size(), 50U);
}

TEST_F(DebuggerHistory, TheTimelineDoesNotGrowWithTheRequests) {
  run("watch k --prefix\nrepeat 20 put k% v");
  const std::size_t shapes = timeline_picture().shapes.size();
  run("repeat 60 put k% v");
  EXPECT_EQ(timeline_picture().shapes.size(), shapes);
}

TEST_F(DebuggerHistory, AFaultsLabelShowsTheStepAtWhichTheFaultBegan) {
  run("watch a --via n1 --name w1\npause w1");
  const std::string paused = "stopped reading at step " + with_commas(timeline().position());
  run("settle\ncrash n2");
  const std::size_t crash = timeline().position();
  run("step 5\nrestart n2\nstep 5\ncrash n2");
  const auto overview = [&] { return draw_cluster(scene()).text_twin(); };
  EXPECT_TRUE(script::has(overview(), "n2 crashed at step " + with_commas(timeline().position())));
  run(text("jump {}", crash + 2));
  EXPECT_TRUE(script::has(overview(), "n2 crashed at step " + with_commas(crash))) << overview();
  EXPECT_TRUE(script::has(draw_watchers(scene()).text_twin(), paused));
}

// A store that was never compacted has the compact revision -1.
TEST_F(DebuggerHistory, RunToTheNextCompactionWorksOnAFreshCluster) {
  const auto goal = std::ranges::find_if(
      goals(), [](const RunUntilTarget& one) { return script::has(one.label, "compaction"); });
  ASSERT_NE(goal, goals().end());
  const std::string line = goal->line(world(), 1);
  run("put a 1\ncompact 2 &");
  run(line);
  run("expect any m: m.compacted == 2");
}

TEST_F(DebuggerHistory, ACompactedVersionIsNotCalledDeleted) {
  run("put cat 1\nput cat 2\nput cat 3\ndel cat\ncompact 4\nsettle");
  Scene shown = scene();
  shown.selected = {Ref::Kind::Revision, 1, 2, "cat"};
  EXPECT_TRUE(script::has(draw_revisions(shown).text_twin(), "cat: revision 2 is compacted"));
  shown.selected.number = 5;
  EXPECT_TRUE(script::has(draw_revisions(shown).text_twin(), "cat: deleted as of revision 5"));
}

TEST_F(DebuggerHistory, AWatcherThatCaughtUpShowsItsEarlierGroupAndItsEventsInOrder) {
  run("watch k --via n1 --name slow --window=1000\npause slow\nrepeat 200 put k %\nrun 10ms");
  const sim::World before = world();
  run("resume slow\nuntil slow.pool == unsynced within 5s\nuntil slow.events == 200 within 5s");
  const Picture picture = draw_watchers(
      {.now = world(), .before = before, .viewport_size = {900, 400}, .view = {.zoom = 1}});
  for (const char* expected : {"was in victims;", "received rev \u2026, 197, 198, 199, 200, 201;"})
    EXPECT_TRUE(script::has(picture.text_twin(), expected))
        << expected << " is not in " << picture.text_twin();
}

TEST_F(DebuggerHistory, TheEntryThatCommitsFigure8IsNamedInTheLogAndOnTheTimeline) {
  std::ifstream script(ORRERY_SOURCE_DIR "/labs/05-commit-rule/figure-8.crank");
  for (std::string line; std::getline(script, line);) {
    if (!line.starts_with('#')) console_.run(line);
  }
  run("release n1->n3 MsgApp\nuntil leader.commit > 6 within 1s");
  const server::VolatileState& leader = world().member(1).running();
  const raftpb::Entry& last = leader.raft.log().at(leader.raft.log().committed());
  EXPECT_EQ(entry_kind(last), "attr");
  EXPECT_EQ(entry_summary(world(), leader.raft.log().at(Index(16))), "no-op");
  EXPECT_TRUE(std::ranges::any_of(timeline_picture().shapes,
                                  [](const Shape& one) { return one.text == "committed 18"; }));
}

std::string text_in(const Picture& picture) {
  std::string written;
  for (const Shape& shape : picture.shapes) written += shape.text + "|";
  return written;
}

TEST_F(DebuggerHistory, AWatchersStatusShowsThatItsClientReceivedTheLatestEvent) {
  run("put k 1\nsettle");
  const auto after = [&](std::string_view lines) {
    const sim::World before = world();
    run(lines);
    return text_in(draw_watchers({.now = world(), .before = before, .viewport_size = {900, 400}}));
  };
  EXPECT_TRUE(
      script::has(after("watch k --rev=1 --via n1 --name w1\nuntil w1.events == 1 within 1s"),
                  "client received event|"));
  EXPECT_TRUE(script::has(after("put k 2\nsettle"), "client received event|"));
}

TEST_F(DebuggerHistory, WithTheCommitQuorumRuleOffADivergentEntryIsLabeledConflictingNotRefused) {
  run("rule commit_quorum off\npartition n3\nput x new --endpoints=n3\nrun 4s");
  const std::string logs = draw_raft_logs(scene({900, 400})).text_twin();
  EXPECT_TRUE(script::has(logs, "conflicts with the leader's log")) << logs;
  EXPECT_FALSE(script::has(logs, "refused")) << logs;
}

TEST_F(DebuggerHistory, TheLogViewUsesRaftPaperNamesAndLabelsACrashedMembersStoredCommitIndex) {
  run("put a 1\nsettle\ncrash n1");
  const std::string written = text_in(draw_raft_logs(scene({900, 400})));
  for (const char* expected :
       {"|stored commitIndex 4|", "|matchIndex 5, nextIndex 6|", "|commitIndex 5|"}) {
    EXPECT_TRUE(script::has(written, expected)) << expected << " is not in " << written;
  }
}

TEST_F(DebuggerHistory, TheLogsNameEveryMemberThatAppliedAnEntry) {
  const sim::World before = world();
  run("put a 1\nsettle");
  const std::string written =
      text_in(draw_raft_logs({.now = world(), .before = before, .viewport_size = {900, 400}}));
  EXPECT_TRUE(script::has(written, "It was just applied on n1, n2, n3.|")) << written;
}

TEST_F(DebuggerHistory, ACrashOrARestartHighlightsNoLogEntry) {
  run("put a 1\nsettle");
  for (const char* line : {"crash n2", "restart n2"}) {
    const sim::World before = world();
    run(line);
    const Scene shown{.now = world(), .before = before, .viewport_size = {900, 400}};
    EXPECT_EQ(LogWindow(shown).followed(), nullptr) << line;
  }
}

TEST_F(DebuggerHistory, ATombstoneIsSolidBecauseDashesMeanNotStored) {
  run("put cat 1\ndel cat\nput dog 1\nsettle");
  const Picture picture = draw_revisions(scene({900, 400}));
  EXPECT_TRUE(script::has(text_in(picture), "|deleted|"));
  EXPECT_TRUE(std::ranges::none_of(picture.shapes, &Shape::dashed));
}

TEST_F(DebuggerHistory, TheLogsMarkAFollowerWhoseAppendEntriesAreBlocked) {
  run("cluster 3 --seed 1\nrun 200ms\ncampaign n1\nsettle\nhold n1->n2 MsgApp\nhold n2->n3 MsgApp");
  const Picture picture = draw_raft_logs(scene({900, 400}));
  EXPECT_TRUE(script::has(picture.text_twin(), "AppendEntries from n1 to n2 are blocked"));
  EXPECT_FALSE(script::has(picture.text_twin(), "to n3 are blocked")) << "n2 is not the leader";
  EXPECT_TRUE(script::has(text_in(picture), "|AppendEntries blocked|"));

  run("release");
  const Picture released = draw_raft_logs(scene({900, 400}));
  EXPECT_FALSE(script::has(released.text_twin() + text_in(released), "blocked"));
}

TEST_F(DebuggerHistory, ANarrowLogFooterKeepsTheDiskCount) {
  run("put /registry/pods/kube-system/coredns-5d78c9869d Running\nsettle");
  const std::string written = text_in(draw_raft_logs(scene({500, 305})));
  EXPECT_TRUE(script::has(written, "on 3 of 3 disks")) << written;
}

TEST_F(DebuggerHistory, ANarrowRevisionColumnShowsAValueThatFits) {
  run("repeat 6 put cat %\nput dog a-long-value\nsettle");
  const std::string written = text_in(draw_revisions(scene({900, 400})));
  EXPECT_TRUE(script::has(written, "|\"2\"|")) << written;
  EXPECT_TRUE(script::has(written, "|dog|") && script::has(written, "a-long-value")) << written;
  EXPECT_FALSE(script::has(text_in(draw_revisions(scene({500, 400}))), "|put|"));
}

TEST_F(DebuggerHistory, OnlyTheLastWriteOfALongCommandIsTinted) {
  const sim::World before = world();
  run("put cat 1\nput dog 1\nsettle");
  const Picture picture =
      draw_revisions({.now = world(), .before = before, .viewport_size = {900, 400}});
  EXPECT_EQ(shapes_of(picture, "record dog at 3").at(0).fill, kTouchedTint);
  EXPECT_EQ(shapes_of(picture, "record cat at 2").at(0).fill, Color::Card);
}

TEST_F(DebuggerHistory, AnElectionDuringARequestKeepsItsMarkOnTheTimeline) {
  run("cluster 3 --seed 1 --as v3.6\nrun 200ms\ncampaign n3\nput hello world1\nsettle");
  const std::string timeline = timeline_picture().text_twin();
  EXPECT_TRUE(script::has(timeline, "n3 becomes leader of term 2")) << timeline;
}

TEST_F(DebuggerHistory, TheCursorShowsTheCheckMarkThatItCovers) {
  const auto cursor_has_check = [&] {
    return std::ranges::any_of(timeline_picture().shapes, [](const Shape& one) {
      return one.icon == Icon::Check && one.pen == Color::OnAccent;
    });
  };
  run("put a 1");
  EXPECT_TRUE(cursor_has_check());
  run("run 1s");
  EXPECT_FALSE(cursor_has_check());
}

TEST_F(DebuggerHistory, TheMenuDoesNotOfferMakeItAVictimForAVictimWatcher) {
  const auto is_offered = [&] {
    const Ref watcher{.kind = Ref::Kind::Watcher, .member = 1, .text = "s1/0"};
    return std::ranges::count(choices_for(world(), watcher).rows,
                              "Make it a victim, with up to 1,000 puts", &Choice::label);
  };
  run("watch k --via n1 --name slow --window=100\nsettle");
  EXPECT_EQ(is_offered(), 1);
  run("stall slow");
  EXPECT_EQ(is_offered(), 0);
}

TEST_F(DebuggerHistory, OverlappingRequestsDoNotShareARowOfTheTimeline) {
  run("put c 1 &\nput d 1 &\nsettle");
  const Picture picture = timeline_picture();
  const auto first = std::ranges::find(picture.items, "c1: put c 1", &Item::name);
  const auto second = std::ranges::find(picture.items, "c1: put d 1", &Item::name);
  ASSERT_TRUE(first != picture.items.end() && second != picture.items.end()) << picture.text_twin();
  EXPECT_FALSE(first->area.intersects(second->area));
}

TEST_F(DebuggerHistory, CrowdedFaultsKeepTheirMembersNameAndGetALegend) {
  for (int i = 0; i < 5; ++i) run("crash n2\nrestart n2");
  summary_.follow(timeline(), std::numeric_limits<std::size_t>::max());
  const std::string written =
      text_in(draw_landmarks(timeline(), summary_, steps_, scene({640, 88})));
  for (const char* expected : {"|n2|", "|crash|", "|restart|"}) {
    EXPECT_TRUE(script::has(written, expected)) << expected << " is not in " << written;
  }
}

TEST_F(DebuggerHistory, AWatchThatCatchesUpShowsItsSendQueueAndIsNotAWorkload) {
  run("watch k --name slow --window=100\npause slow\nrepeat 20 put k %\nrun 10ms");
  const std::string watchers = draw_watchers(scene()).text_twin();
  EXPECT_TRUE(script::has(watchers, "(full at 100 B or more)")) << watchers;
  run("resume slow\nsettle");
  EXPECT_TRUE(script::has(timeline_picture().text_twin(), "clients receive watch events"));
}

TEST_F(DebuggerHistory, TheLogViewHidesCommitAndApplyStateDuringAQuizOnTheCommitIndex) {
  const sim::World before = world();
  run("put a 1\nsettle");
  const Picture picture = draw_raft_logs(
      {.now = world(), .before = before, .viewport_size = {900, 400}, .hides_commit = true});
  for (const char* answer :
       {"committed", "commit 5", "commitIndex 5", "applied 5", "applied on", "revision 2"}) {
    EXPECT_FALSE(script::has(picture.text_twin() + text_in(picture), answer)) << answer;
  }
  EXPECT_EQ(std::ranges::count(picture.shapes, Color::Good, &Shape::fill), 1)
      << "only the legend's line";
}

TEST_F(DebuggerHistory, ALongerRingMeansMoreTimeUntilTheElectionTimeout) {
  run("cluster 3 --seed 1 --as v3.4\nrun 200ms\ncampaign n1\ncampaign n2\ncampaign n3\nrun "
      "50ms");
  const std::vector<ShownMember> members = shown_members(world());
  const auto ticks_left = [&](const ShownMember& member) {
    const raft::State& state = world().member(member.no).running().raft.state();
    return state.randomized_election_timeout - state.election_elapsed;
  };
  std::set<double> rings;
  for (const ShownMember& one : members) {
    rings.insert(one.timeout_left);
    EXPECT_EQ(one.timeout_left < members[0].timeout_left, ticks_left(one) < ticks_left(members[0]));
  }
  EXPECT_GT(rings.size(), 1U);
}

TEST_F(DebuggerHistory, ARecordThatSurvivesACompactionIsNotDrawnAsNew) {
  run("put cat 1\nput cat 2\nsettle");
  const sim::World before = world();
  run("compact 3\nsettle");
  const std::string records =
      draw_revisions({.now = world(), .before = before, .viewport_size = {900, 400}}).text_twin();
  EXPECT_TRUE(script::has(records, "cat at revision 2, put 1; gone")) << records;
  EXPECT_TRUE(script::has(records, "cat at revision 3, put 2")) << records;
  EXPECT_FALSE(script::has(records, std::string("put 2") + kTouchedSuffix)) << records;
}

TEST_F(DebuggerHistory, TheInspectorListsTheFieldsOfAMembersModules) {
  run("lease grant 60\nsettle");
  InspectorNode node = inspect(world(), {.kind = Ref::Kind::Member, .member = 2});
  for (const char* name : {"modules", "lessor", "leases"}) {
    const auto child = std::ranges::find(node.children, name, &InspectorNode::name);
    ASSERT_NE(child, node.children.end()) << name;
    node = InspectorNode(*child);
  }
  EXPECT_EQ(node.value, "1 item");
}

TEST_F(DebuggerHistory, TheInspectorDoesNotCountAMembersFirstStartAsARestart) {
  const auto restarts = [&] {
    const InspectorNode member = inspect(world(), {.kind = Ref::Kind::Member, .member = 2});
    return std::ranges::find(member.children, "restarts", &InspectorNode::name)->value;
  };
  EXPECT_EQ(restarts(), "0");
  run("crash n2\nrestart n2");
  EXPECT_EQ(restarts(), "1");
}

}  // namespace
}  // namespace orrery::scene
