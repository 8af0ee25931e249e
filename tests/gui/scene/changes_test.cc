// Tests that the views draw and name what changed, drop it with the next command, and move their items.
#include <map>

#include "gui/scene/base/animation.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/timeline/key_events.h"
#include "narration/change_log.h"
#include "tests/gui/scene/shown_run.h"

namespace orrery::scene {
namespace {

constexpr Size kDebuggerPanel{580, 305};

class DrawnChanges : public ::testing::Test {
 protected:
  Picture draw(std::string_view view) const {
    Picture out = run_.draw(view, kDebuggerPanel);
    expect_legible(out, kDebuggerPanel);
    return out;
  }

  // The leader, n3, has two entries that nobody else has, and another member leads a newer term.
  void strand_two_entries() {
    run_.run(
        "expect leader == n3\npartition n3\nput x stale --via n3 --client c1 &\n"
        "put y 2 --via n3 --client c2 &\nuntil leader != n3 within 10s\nrun 10ms\n"
        "put x fresh --via leader --client c3");
  }

  void watch_six_ranges() {
    for (const char* range : {"a d", "c h", "f k", "j p", "m r", "q z"})
      run_.run(text("watch {} --via n1", range));
  }

  // Moves to the latest change of the topic, so that the views compare it with the step before.
  void go_to_last(narration::ChangeTopic topic) {
    run_.run(text("jump {}", run_.branch_summary().changes().all(topic).back().position - 1));
    run_.run("forward");
  }

  ShownRun run_;
};

double top_of(const Picture& picture, std::string_view item) {
  const Item* found = item_named(picture, item);
  EXPECT_NE(found, nullptr) << item << " is not in\n" << picture.text_twin();
  return found == nullptr ? 0 : found->area.top();
}

TEST_F(DrawnChanges, OverwrittenEntriesAreGhostsForTheirCommandOrTheirHeadline) {
  strand_two_entries();
  run_.run("heal\nrun 1s");
  const Picture logs = draw("raft-logs");
  EXPECT_TRUE(names(logs,
                    "n3 overwrites entries 5 and 6 of term 2. They were never committed, so "
                    "\"put x stale\" and \"put y 2\" will not take effect."));
  EXPECT_GT(top_of(logs, "n3 had at index 5, term 2: put x = stale; overwritten"),
            top_of(logs, "n3 index 5, term 3"));
  EXPECT_TRUE(shows(logs, "x = stale|"));
  EXPECT_TRUE(shows(logs, "x = fresh|"));
  EXPECT_TRUE(names(draw("cluster"), "n3 overwrote entries 5 and 6"));

  run_.run("run 1s");
  EXPECT_FALSE(names(draw("raft-logs"), "n3 had at index 6"));
  Scene reported = run_.scene(kDebuggerPanel);
  reported.evidence.step =
      run_.branch_summary().changes().all(narration::ChangeTopic::Log).back().position;
  EXPECT_TRUE(names(picture_row("raft-logs").draw(run_, reported), "n3 had at index 6"));
}

TEST_F(DrawnChanges, EntriesOfTheSameIndexAndTermShowTheirOwnContents) {
  run_.run(
      "cluster 2 --as v3.6 --bug force_new_cluster_ignores_applied\n"
      "until leader != none within 5s\nrun 200ms\nput k 1\nrun 200ms\ncrash n2\ncrash n1\n"
      "restart n1 --force-new-cluster\nrun 3s");
  const Picture logs = run_.draw("raft-logs", {1400, 400});
  EXPECT_TRUE(shows(logs, "k = 1|"));
  EXPECT_TRUE(shows(logs, "remove n2|"));
}

TEST_F(DrawnChanges, AnOverwrittenEntryMovesToItsGhostAndBack) {
  strand_two_entries();
  run_.run("heal\nrun 1s");
  go_to_last(narration::ChangeTopic::Log);
  const Picture after = draw("raft-logs");
  run_.run("back");
  const Picture before = draw("raft-logs");
  EXPECT_FALSE(names(before, "overwritten"));
  const double from = top_of(before, "n3 index 5, term 2");
  const double to = top_of(after, "n3 had at index 5");
  for (const Picture& halfway : {between(before, after, 0.5), between(after, before, 0.5)}) {
    EXPECT_TRUE(std::ranges::any_of(halfway.shapes, [&](const Shape& shape) {
      return shape.fill == Color::RemovedTint && std::abs(shape.at.top() - (from + to) / 2) < 0.01;
    }));
  }
}

TEST_F(DrawnChanges, AnEntryLostInACrashIsAGhost) {
  run_.run("put a 1 --via n3 &\nuntil n1.last == 5\ncrash n1\nrun 100ms");
  const Picture logs = draw("raft-logs");
  EXPECT_TRUE(names(logs, "n1 had at index 5, term 2: put a = 1; lost"));
  EXPECT_TRUE(names(logs, "n1 loses entry 5 in a crash. It was not yet fsynced."));
  run_.run("restart n1\nuntil n1.last == 5 within 5s");
  EXPECT_FALSE(names(draw("raft-logs"), "lost"));
}

TEST_F(DrawnChanges, ARefusedVoteIsNamedWithItsReason) {
  run_.run("partition n1\nput x 1 --via=n3\nrun 50ms\ncrash n3\nheal\nclock n2 100");
  run_.run("campaign n1\nrun 10ms");
  for (const char* view : {"raft-logs", "cluster"})
    EXPECT_TRUE(names(draw(view), "n2 refuses to vote for n1")) << view;
}

TEST_F(DrawnChanges, ARefusedEntryIsNotCalledApplied) {
  run_.run("put a 1\nput b 1 --lease=7b\nsettle");
  EXPECT_TRUE(names(draw("raft-logs"), "n1, n2 and n3 refuse entry 6. It is committed, but"));
  run_.run("put c 1\nsettle");
  EXPECT_TRUE(names(draw("raft-logs"), "committed; refused when it was applied: requested lease"));
  EXPECT_TRUE(shows(run_.draw("storage"), "|refused|"));
}

TEST_F(DrawnChanges, AReadMarksItsRevisionAndTheRecordThatItSees) {
  run_.run("put a red\nput b green\nput a blue\nput b pink\nsettle");
  run_.run("get a --rev=3 --via n1");
  const Picture at_three = draw("revisions");
  EXPECT_TRUE(shows(at_three, "|c1 reads a at revision 3: a = red|"));
  EXPECT_TRUE(names(at_three, "The read sees the record of a from revision 2"));
  run_.run("get a --rev=5 --via n1");
  EXPECT_TRUE(names(draw("revisions"), "The read sees the record of a from revision 4"));
  run_.run("get a --rev=9 --via n1");
  EXPECT_TRUE(names(draw("revisions"), "c1 cannot read a at revision 9."));
  run_.member = 2;
  EXPECT_FALSE(names(draw("revisions"), "read a"));
}

TEST_F(DrawnChanges, AFailedCompareShowsWhatItFound) {
  run_.run("put a 1\nput a 2\nsettle");
  run_.run("txn if mod(\"a\") = \"2\" then put a 3\nsettle");
  EXPECT_TRUE(names(draw("revisions"),
                    "The compare mod(a) = 2 fails: it is 3. The transaction writes nothing."));
  run_.run("txn if mod(\"a\") = \"3\" then put a 3\nsettle");
  EXPECT_FALSE(names(draw("revisions"), "fails"));
}

TEST_F(DrawnChanges, CompactedRecordsAreGhostsUntilTheNextCommand) {
  run_.run("put a 1\nput a 2\nput a 3\ncompact 4 --physical\nsettle");
  EXPECT_TRUE(names(draw("revisions"), "a at revision 2, put 1; gone"));
  EXPECT_TRUE(names(draw("revisions"), "n1 compacts its history at revision 4."));
  run_.run("run 1s");
  EXPECT_FALSE(names(draw("revisions"), "gone"));
}

TEST_F(DrawnChanges, AWriteMovesNoRow) {
  run_.run("put b 1\nput a 1\nput c 1\nwatch a --via n1 --name wa\nwatch b --via n1 --name wb");
  for (const char* key : {"a", "b", "c"}) {
    run_.run(text("put {} 2\nsettle", key));
    const Picture revisions = draw("revisions");
    EXPECT_LT(top_of(revisions, "Key a"), top_of(revisions, "Key b"));
    EXPECT_LT(top_of(revisions, "Key b"), top_of(revisions, "Key c"));
    EXPECT_LT(top_of(draw("watchers"), "(wa)"), top_of(draw("watchers"), "(wb)"));
  }
}

TEST_F(DrawnChanges, AWatcherLeavesAGhostInEachGroupThatItPassed) {
  run_.run("watch k --via n1 --name w1 --window=1000\npause w1\nrepeat 200 put k %\nrun 10ms");
  EXPECT_TRUE(names(draw("watchers"), "w1 moves from synced to victims. Its channel is full"));
  EXPECT_TRUE(shows(draw("watchers"), "|channel full|"));
  run_.run("put other 1");
  EXPECT_FALSE(shows(draw("watchers"), "was here"));
  run_.run("resume w1\nuntil w1.events == 200 within 5s");
  const Picture watchers = draw("watchers");
  EXPECT_TRUE(names(watchers, "w1 was in victims for "));
  EXPECT_TRUE(names(watchers, "w1 was in unsynced for "));
  EXPECT_TRUE(names(watchers, "w1 moves from unsynced to synced."));
  std::string marks;
  for (const auto& mark : key_events_of(run_.branch_summary(), *run_.scene().steps).changes)
    marks += mark.label + "|";
  EXPECT_EQ(marks, "w1 \u2192 victims|w1 \u2192 unsynced|w1 \u2192 synced|");
}

TEST_F(DrawnChanges, EventsAndProgressNotificationsAreShownAtTheirWatcher) {
  run_.run("watch a --via n1 --name w1");
  run_.run("put a 1\nsettle");
  EXPECT_TRUE(shows(draw("watchers"), "|delivered revision 2|"));
  run_.run("put b 1\nsettle");
  EXPECT_FALSE(shows(draw("watchers"), "delivered"));
  run_.run("progress w1\nsettle");
  EXPECT_TRUE(shows(draw("watchers"), "|progress: revision 3|"));
}

TEST_F(DrawnChanges, ARotationIsNamedAndItsNodesAreMarked) {
  watch_six_ranges();
  const Picture before = draw("interval-tree");
  run_.run("watch s u --via n1 --name last");
  const Picture tree = draw("interval-tree");
  EXPECT_TRUE(names(tree,
                    "Adding [s, u) rotates the tree left at [m, r). A red node may not have "
                    "a red child. The max at [m, r) falls from z to r."));
  for (const char* label :
       {"|max z \u2192 r|", "|With [s, u) added|After a left rotation at [m, r)|",
        "|red below red,|and no red uncle|", "|red \u2192 black|"})
    EXPECT_TRUE(shows(tree, label));
  EXPECT_TRUE(names(tree, "; was below [m, r); was red"));
  EXPECT_NE(shapes_of(before, "node [q, z)").at(0).at, shapes_of(tree, "node [q, z)").at(0).at);
  run_.run("cancel last\nsettle");
  EXPECT_TRUE(names(draw("interval-tree"), "Removed from the tree: [s, u)"));
}

TEST_F(DrawnChanges, ARemovalShowsTheSideThatWasShort) {
  run_.run(
      "watch a b --via n1 --name first\nwatch c d --via n1\nwatch e f --via n1\nwatch g h --via "
      "n1");
  run_.run("cancel first\nsettle");
  EXPECT_TRUE(shows(draw("interval-tree"), "|the left side is|one black node short|"));
  EXPECT_TRUE(shows(draw("interval-tree"), "|With a* removed|"));
  EXPECT_TRUE(shapes_of(draw("interval-tree"), "node a*").empty()) << "it is in the inset";
}

TEST_F(DrawnChanges, AWriteBetweenAGetAndAWatchIsNeverSeen) {
  run_.run("put j/0 a\nas c2: get j/ --prefix\nput j/1 b\nput other c\nas c2: put j/2 own\nsettle");
  run_.run("as c2: watch j/ --prefix --name late --via n1");
  for (const char* label : {"|c2's get read up to 2|", "|c2's watch began at 6|", "|never seen|",
                            "c2 never sees revision 3, "})
    EXPECT_TRUE(shows(draw("watchers"), label));
  run_.run("as c2: watch j/ --prefix --rev=3 --via n1\nrun 200ms");
  EXPECT_FALSE(shows(draw("watchers"), "never s")) << "the second watch has shown it the write";
}

TEST_F(DrawnChanges, AfterACatchUpTheSyncedTreeShowsNoLookupThatItNeverMade) {
  run_.run("watch k --prefix --via n1 --name w1 --slow --small-buffers\nrepeat 14 put k %");
  run_.run("resume w1\nuntil w1.events == 14 within 5s");
  Scene scene = run_.scene(kDebuggerPanel);
  scene.evidence.items = {{.kind = narration::NamedItem::Kind::Revision, .number = 15}};
  EXPECT_FALSE(picture_row("interval-tree").draw(run_, scene).subtitle.contains("lookup"));
}

TEST_F(DrawnChanges, TheLogsSayThatALearnersCopyDoesNotCount) {
  run_.run(kAddLearner);
  run_.run("run 1s\nhold n3->n1\nhold n3->n2\nput a 1 --via n3 &");
  for (int i = 0; i < 200 && !names(run_.draw("raft-logs"), "n4 is a learner"); ++i)
    run_.run("step");
  EXPECT_TRUE(shows(run_.draw("raft-logs"), "|a learner's copy does not count|"));
}

TEST_F(DrawnChanges, EachOfFiveRangesHasABarAndSkippedNodesAreDashedEvenIfNew) {
  run_.run(
      "watch g k --via n1\nwatch b e --via n1\nwatch p z --via n1\nwatch c f --via n1\n"
      "watch a j --via n1");
  run_.view.lookup = "d";
  const Picture tree = run_.draw("interval-tree", {760, 300});
  for (const char* range : {"[g, k)", "[b, e)", "[p, z)", "[c, f)", "[a, j)"})
    EXPECT_FALSE(shapes_of(tree, text("bar {}", range)).empty()) << range;
  EXPECT_TRUE(shapes_of(tree, "node [p, z)").at(0).dashed);
}

TEST_F(DrawnChanges, AnotherBranchHasItsOwnChanges) {
  run_.run("put a 1\nsettle\nmark fork\nget a --via n1");
  EXPECT_TRUE(names(draw("revisions"), "reads a"));
  run_.run("jump fork\nrun 5s");
  EXPECT_FALSE(names(draw("revisions"), "reads a"));
}

TEST(ChangesInRandomRuns, EveryViewStaysLegible) {
  std::map<narration::ChangeTopic, std::size_t> seen;
  for (std::uint64_t seed = 1; seed <= 4; ++seed) {
    std::mt19937_64 random(seed);
    ShownRun run(seed % 2 == 0 ? 5 : 3, seed);
    for (int i = 0; i < 60; ++i) {
      run.attempt(random_line(random, run.world().member_count()));
      run.member = 1 + static_cast<std::uint32_t>(random() % 3);
      const Size size(static_cast<double>(240 + random() % 700),
                      static_cast<double>(120 + random() % 300));
      for (const char* view : {"raft-logs", "revisions", "watchers", "interval-tree"}) {
        SCOPED_TRACE(
            text("seed {}, line {}, {} in {} by {}", seed, i, view, size.width(), size.height()));
        expect_legible(run.draw(view, size), size);
      }
    }
    using enum narration::ChangeTopic;
    for (const auto topic : {Log, Store, Group, Delivery, Tree})
      seen[topic] += run.branch_summary().changes().all(topic).size();
  }
  for (const auto& [topic, count] : seen) EXPECT_GT(count, 0U) << static_cast<int>(topic);
}

TEST(ValueLabels, AShortenedValueShowsTheFieldThatChanged) {
  const LabelSpace space{rough_measurer(), Face::Small,
                         rough_measurer().width("\u2026pods=4 ", Face::Small)};
  EXPECT_EQ(elide_value("replicas=2,pods=4", "replicas=2,pods=2", space), "\u2026pods=4");
  EXPECT_TRUE(elide_value("replicas=2,pods=4", "", space).starts_with("replic"));
  EXPECT_FALSE(elide_value("replicas=2,pods=4", "", space).ends_with("4"));
  EXPECT_EQ(elide_value("short", "shore", space), "short");
}

}  // namespace
}  // namespace orrery::scene
