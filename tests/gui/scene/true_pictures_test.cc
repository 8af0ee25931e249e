// Tests that a view stays true, and keeps its form, when it has room for only a part of its subject.
#include <optional>
#include <set>

#include "gui/scene/base/key_labels.h"
#include "gui/scene/debugger/folded_tree.h"
#include "tests/gui/scene/shown_run.h"

namespace orrery::scene {
namespace {

// "rb" for a red dot or node and a black one, with a period for a gap.
std::string color_dots(const Picture& picture, const std::string& part) {
  std::string out;
  for (const Shape& one : shapes_of(picture, part)) {
    if (one.fill == Color::Black) out += 'b';
    if (one.fill == Color::RemovedTint) out += 'r';
    if (one.icon == Icon::Dots) out += '.';
  }
  return out;
}

TEST(TruePictures, TheDotsFromTheRootOfAFoldedTreeToANodeAreThoseOfItsRealAncestors) {
  ShownRun run(1);
  run.run("repeat 28 watch k%/ --prefix &\nsettle");
  run.run("put other 1");
  const auto nodes = flatten(run.world().member(1).running().watches.synced().ranges());
  int folded = 0;
  for (const TreeNode& target : nodes) {
    run.view.lookup = key_text(target.entry->range.begin);
    const Picture picture = run.draw("interval-tree", {550, 230});
    std::string real;
    std::string drawn;
    for (std::optional at = target.place.order; at; at = nodes[*at].place.parent) {
      const std::string range = range_label(nodes[*at].entry->range);
      const std::string hidden = color_dots(picture, "path to " + range);
      real.insert(0, nodes[*at].place.red ? "r" : "b");
      const std::string node = "node " + range;
      drawn.insert(0, color_dots(picture, node)).insert(0, hidden);
      folded += hidden.empty() ? 0 : 1;
    }
    if (const std::size_t gap = drawn.find('.'); gap != std::string::npos)
      real.replace(gap, real.size() - drawn.size() + 1, ".");
    EXPECT_EQ(drawn, real) << run.view.lookup;
  }
  EXPECT_GT(folded, 5);
}

TEST(TruePictures, APausedLeaderIsStillCalledALeader) {
  ShownRun run(5);
  run.run("freeze leader\nrun 5s\nfreeze leader\nrun 5s");
  const Picture cluster = run.draw("cluster", {600, 490});
  EXPECT_EQ(std::ranges::count_if(cluster.shapes,
                                  [](const Shape& one) { return script::has(one.text, "leader"); }),
            3);
}

TEST(TruePictures, TheCompactionLineIsDrawnOnlyAtItsRevision) {
  ShownRun run(1);
  run.run("repeat 40 put k% v\ncompact 39\nsettle");
  EXPECT_TRUE(names(run.draw("revisions", {550, 230}), "Compaction line"));
  run.view.column = 6;
  EXPECT_FALSE(names(run.draw("revisions", {550, 230}), "Compaction line"));
}

TEST(TruePictures, ARecordStaysInThePictureUntilTheCompactionDeletesIt) {
  ShownRun run;
  run.run("put old 1\ndel old");
  for (int i = 0; i < 60; ++i) run.run("put busy 1");
  run.run("compact 60 &\nhold n1 compact at compactAfterAcquiredBatchTxLock\nput busy 2 --via n1");
  EXPECT_TRUE(names(run.draw("revisions", {550, 230}), "old at revision 3, deleted; pending"));
}

TEST(TruePictures, ACompactionAtTheNewestRevisionLooksUpNoKey) {
  ShownRun run;
  run.run("watch a --prefix --via n1\nput ab 1\nsettle");
  const auto looks_up = [&] {
    Scene scene = run.scene();
    scene.evidence.items.push_back({.kind = narration::NamedItem::Kind::Revision, .number = 2});
    return script::has(picture_row("interval-tree").draw(run, scene).subtitle, "lookup");
  };
  EXPECT_TRUE(looks_up());
  run.run("compact 2 --via n1");
  EXPECT_FALSE(looks_up());
}

TEST(TruePictures, WatcherGroupsNamesEachGroupForAnyNumberOfWatchersAndBesideWhy) {
  ShownRun run(1);
  for (const char* lines : {"put a 1", "watch a", "repeat 40 watch k% &\nsettle"}) {
    run.run(lines);
    for (const Size size : {Size(550, 230), Size(376, 230)}) {
      for (const char* group : {"|synced: ", "|unsynced: none|", "|victims: none|"})
        EXPECT_TRUE(shows(run.draw("watchers", size), group)) << lines;
    }
  }
  EXPECT_TRUE(shows(run.draw("watchers", {550, 230}), " more|"));
}

TEST(TruePictures, AMessageThatIsSentIntoACutIsDrawnAsLost) {
  ShownRun run;
  run.run("partition n1\nrun 200ms");
  EXPECT_FALSE(names(run.draw("messages"), "lost at step"));
  run.run("get a --via n1 &\nrun 5ms");
  const Picture picture = run.draw("messages");
  ASSERT_TRUE(names(picture, "lost at step"));
  EXPECT_TRUE(item_named(picture, "lost at step")->name.starts_with("n1 to n3: ReadIndex"));
}

TEST(TruePictures, AnEntryIsSentOnlyOnceItsMessageHasLeftAndThenWaitsBeforeACut) {
  ShownRun run;
  run.run("put a 1 --via n3 &\nuntil leader.last > leader.commit within 1s");
  EXPECT_FALSE(shows(run.draw("raft-logs"), "|sent|"));
  run.run("hold n3->n1\nrun 5ms\npartition n1 --silent\nrelease");
  EXPECT_TRUE(shows(run.draw("raft-logs"), "|sent|"));
  EXPECT_TRUE(shows(run.draw("messages"), "|AppendEntries 5, held by the cut|"));
  const Picture cluster = run.draw("cluster");
  ASSERT_TRUE(names(cluster, "waits until the link heals"));
  // n1 is at the top.
  EXPECT_GT(item_named(cluster, "n3 to n1")->area.top(),
            item_named(cluster, "n1 and n3 can't")->area.top());
}

TEST(TruePictures, ATreeOfEightLongRangesIsWholeInAQuarterOfTheWindow) {
  ShownRun run(1);
  for (const char* prefix :
       {"/svc/", "/svc/api/", "/node/", "/cfg/", "/task/", "/svc/db/", "/log/", "/job/10.0.0.7/"})
    run.run(text("watch {} --prefix", prefix));
  run.run("watch /cfg/mode\nsettle");
  run.run("step");
  const Picture picture = run.draw("interval-tree", {458, 308});
  for (const Shape& shape : picture.shapes)
    EXPECT_FALSE(shape.text.contains("folded")) << shape.text;
  EXPECT_TRUE(picture.subtitle.contains("8 ranges")) << picture.subtitle;
}

TEST(TruePictures, AWatcherShowsTheEventWhoseRecordItsMemberHasLost) {
  for (const bool has_bug : {true, false}) {
    ShownRun run(1);
    run.run(
        text("cluster 1 {}\nuntil leader != none within 10s\nrepeat 5 put k% v%\ndel k1\n"
             "compact 7 --batch-limit 5 --crash n1\nrun 1s\nrestart n1\nrun 5s\nwatch k1 --rev=7 "
             "&\nrun 1s",
             has_bug ? "--bug mvcc_restore_ignores_lone_tombstone" : ""));
    const std::string twin = run.draw("watchers").text_twin();
    EXPECT_EQ(twin.contains("w1 misses revision 7, because n1 has lost its record."), has_bug)
        << twin;
  }
}

TEST(TruePictures, ValuesOfOnePictureAreWrittenAlike) {
  ShownRun run(5);
  run.run("put a up\nput b in\nput c upgrade\nsettle");
  std::set<std::size_t> quoted;
  std::set<std::size_t> with_verb;
  const auto count = [&](const char* view, double width, const char* part) {
    return static_cast<std::size_t>(
        std::ranges::count_if(run.draw(view, {width, 250}).shapes, [&](const Shape& one) {
          return one.text.starts_with(part) && (part[0] == '"' || one.text.contains(" = "));
        }));
  };
  for (int pixels = 220; pixels < 900; pixels += 7) {
    const double width = pixels;
    quoted.insert(count("revisions", width, "\""));
    const Picture logs = run.draw("raft-logs", {width, 250});
    const auto is_bare = [](const Shape& one) {
      return one.text.starts_with("b = ") || one.text.starts_with("c = ");
    };
    if (std::ranges::any_of(logs.shapes, is_bare))
      with_verb.insert(count("raft-logs", width, "put "));
  }
  EXPECT_EQ(quoted, (std::set<std::size_t>{0, 3}));
  EXPECT_EQ(with_verb, (std::set<std::size_t>{0}));
}

}  // namespace
}  // namespace orrery::scene
