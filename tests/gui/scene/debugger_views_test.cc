// Checks the rules that the debugger's views share, on clusters, key shapes and panels of many sizes:
// what a step touched is visible, nothing lies outside the panel, and different keys look different.
#include <algorithm>
#include <map>
#include <random>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "gui/scene/base/canvas.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/views/views.h"
#include "script/language/text/scanner.h"
#include "tests/debugger/script/console/console_fixture.h"

namespace orrery::scene {
namespace {

using script::TestConsole;

constexpr int kKeyShapes = 7;

std::string shaped_key(int shape, std::uint64_t n) {
  const std::string padding(60, 'x');
  switch (shape) {
    case 0: return text("/registry/{}/default/web-{}", n % 2 == 0 ? "pods" : "services", n);
    case 1: return text("{:08x}-7c1e-4b52-9d3a-{:012x}", (n * 2654435761U) & 0xffffffffU, n);
    case 2: return text("{}{}", padding, n);
    case 3: return text("{}{}{}{}", n % 2, padding, n, padding);
    case 4: return text("\x01\xfe{}\xff{}", static_cast<char>(n % 31 + 1), n);
    case 5: return text("/\u914d\u7f6e/\u670d\u52a1\u5668{}/\u72b6\u6001", n);
    default: return n < 26 ? std::string(1, static_cast<char>('a' + n)) : std::to_string(n);
  }
}

Scene panel_scene(const sim::World& now, const sim::World& before,
                  Size viewport_size = {580, 305}) {
  return {.now = now,
          .before = before,
          .viewport_size = viewport_size,
          .visible = Rect(Point(), viewport_size)};
}

bool says(const Picture& picture, std::string_view text) {
  return picture.text_twin().find(text) != std::string::npos;
}

void expect_inside(const Picture& picture) {
  const Rect bounds(Point(-0.5, -0.5),
                    Point(picture.size.width() + 0.5, picture.size.height() + 0.5));
  for (const Shape& shape : picture.shapes) {
    EXPECT_TRUE(bounds.contains(shape.at.top_left()) && bounds.contains(shape.at.bottom_right()))
        << picture.subtitle << ": " << shape.text << " at " << shape.at.x() << "," << shape.at.y();
  }
}

// The monospaced label inside each item whose name starts with `kind` must belong to no other.
void expect_distinct_labels(const Picture& picture, std::string_view kind) {
  std::map<std::string, std::string> owners;
  for (const Item& item : picture.items) {
    if (!item.name.starts_with(kind) || item.ref.kind == Ref::Kind::Nothing) continue;
    for (const Shape& shape : picture.shapes) {
      if (!type_of(shape.face).mono || !item.area.contains(shape.at.centre())) continue;
      EXPECT_EQ(owners.try_emplace(shape.text, item.name).first->second, item.name) << shape.text;
      EXPECT_LE(rough_measurer().width(shape.text, shape.face), shape.at.width()) << shape.text;
    }
  }
}

bool shows_touched(const Picture& picture, const std::string& text) {
  return std::ranges::any_of(picture.items, [&](const Item& item) {
    return item.name.find(text) != std::string::npos && item.name.ends_with(kTouchedSuffix);
  });
}

void check_write(const Scene& scene, const std::string& key) {
  const Picture logs = draw_raft_logs(scene);
  const Picture revisions = draw_revisions(scene);
  const Picture watchers = draw_watchers(scene);
  const Picture tree = draw_interval_tree(scene);
  for (const Picture* one : {&logs, &revisions, &watchers, &tree}) expect_inside(*one);
  expect_inside(draw_cluster(scene));
  EXPECT_TRUE(shows_touched(logs, "put " + key_text(key) + " = new")) << logs.text_twin();
  EXPECT_TRUE(shows_touched(revisions, key_text(key) + " at revision")) << revisions.text_twin();
  EXPECT_TRUE(shows_touched(watchers, ", watches ")) << watchers.text_twin();
  EXPECT_TRUE(shows_touched(tree, "it contains the key")) << tree.text_twin();
  expect_distinct_labels(revisions, "Key ");
  expect_distinct_labels(watchers, "n1 s");
  expect_distinct_labels(tree, "Range ");
}

void check_cluster(int members, std::uint64_t count, int shape) {
  SCOPED_TRACE(text("{} members, {} keys of shape {}", members, count, shape));
  std::mt19937_64 random(count + static_cast<std::uint64_t>(shape));
  TestConsole console;
  console.run(text("cluster {} --seed 1\nuntil leader != none within 10s\nsettle", members));
  for (std::uint64_t n = 0; n < count; ++n) {
    const std::string key = script::word_text(shaped_key(shape, n));
    console.run(text("put {} old &", key));
    if (n % 100 == 99 || n + 1 == count) console.run("settle");
  }
  for (std::uint64_t n = 0; n < count; ++n) {
    console.run(text("watch {} --prefix --via n1 &", script::word_text(shaped_key(shape, n))));
    if (n % 100 == 99 || n + 1 == count) console.run("settle");
  }
  for (int round = 0; round < 3; ++round) {
    const std::string key = shaped_key(shape, random() % count);
    const sim::World before = console.interpreter.world();
    console.run(text("put {} new\nsettle", script::word_text(key)));
    const Size any(240 + static_cast<double>(random() % 1200),
                   120 + static_cast<double>(random() % 600));
    for (const Size viewport_size :
         {kSmallestPanel, Size(500, 255), Size(580, 305), Size(1400, 700), any}) {
      SCOPED_TRACE(text("{} by {}", viewport_size.width(), viewport_size.height()));
      check_write(panel_scene(console.interpreter.world(), before, viewport_size), key);
    }
  }
}

TEST(Shells, DebuggerViewsShowTheTouchedItemForEveryClusterSizeAndKeyShape) {
  for (int shape = 0; shape < kKeyShapes; ++shape) {
    for (const int members : {3, 5, 9}) check_cluster(members, 12, shape);
    check_cluster(shape % 2 == 0 ? 5 : 9, 200, shape);
  }
}

TEST(Shells, TenThousandKeysAndWatchersStayReadable) {
  check_cluster(3, 10'000, 0);
}

bool has_label(const Picture& picture, std::string_view text) {
  return std::ranges::find(picture.shapes, text, &Shape::text) != picture.shapes.end();
}

TEST(Shells, ARevisionsViewWithRoomForACaptionHasALegendToo) {
  TestConsole console;
  console.run("cluster 1\nsettle\nput a 1\nput a 2");
  const auto revisions = [&](Size viewport_size) {
    return draw_revisions(
        panel_scene(console.interpreter.world(), console.interpreter.world(), viewport_size));
  };
  const Size story(890, 370);
  EXPECT_TRUE(
      has_label(revisions(story), "a generation: a key's life, from a put to its tombstone"));
  EXPECT_FALSE(has_label(revisions(story), "compacted below 0"));

  console.run("compact 3");

  EXPECT_TRUE(has_label(revisions(story), "compacted below 3"));
  expect_inside(revisions(story));
}

TEST(Shells, TheLogLegendExplainsTheBlueOutlineOnlyIfThereIsOne) {
  TestConsole console;
  console.run("cluster 3\nsettle");
  const sim::World before = console.interpreter.world();
  console.run("put a 1\nsettle");
  const sim::World& now = console.interpreter.world();
  const Size wide(1200, 400);

  EXPECT_TRUE(has_label(draw_raft_logs(panel_scene(now, before, wide)), "just applied"));
  const Picture untouched = draw_raft_logs(panel_scene(now, now, wide));
  EXPECT_EQ(std::ranges::count(untouched.shapes, Color::Accent, &Shape::pen), 0);
}

TEST(Shells, WithTheLostDeleteBugOnTheRevisionsViewShowsATombstoneMissingFromTheIndex) {
  TestConsole console;
  console.run(
      "cluster 1 --bug mvcc_restore_ignores_lone_tombstone --compaction-batch-limit 5\n"
      "until leader != none within 5s\nrepeat 5 put k% v%\ndel k1\nhold n1 compact\ncompact 7\n"
      "repeat 7 fire n1 compact\nrelease n1 compact\ncrash n1 at compactBeforeSetFinishedCompact");
  const auto revisions = [&] {
    return draw_revisions(panel_scene(console.interpreter.world(), console.interpreter.world()));
  };
  EXPECT_TRUE(says(revisions(), "scheduled on disk, not finished")) << revisions().text_twin();
  console.run("restart n1\nhold n1 compact\nuntil leader != none within 5s\nsettle");
  EXPECT_TRUE(says(revisions(), "Key k1; not in the key index")) << revisions().text_twin();
  EXPECT_TRUE(says(revisions(), "k1 at revision 7, deleted; pending"));
  console.run("release n1 compact\nsettle\nrun 200ms");
  EXPECT_TRUE(says(revisions(), "k1 at revision 7, deleted; acknowledged"));
}

TEST(Shells, ASmallRevisionsViewCountsTheKeysThatItLeavesOutDuringACompaction) {
  TestConsole console;
  console.run("cluster 1\nrepeat 10 put k% v%\nhold n1 compact\ncompact 11\nsettle");
  const sim::World& now = console.interpreter.world();
  const Picture small = draw_revisions(panel_scene(now, now, Size(420, 190)));
  EXPECT_TRUE(says(small, "Compact")) << small.text_twin();
  EXPECT_NE(small.subtitle.find(" of 10 keys"), std::string::npos) << small.subtitle;
}

TEST(Shells, WithTheAuthRevisionBugOnTheViewsShowARefusedEntryAndADivergedMember) {
  TestConsole console;
  console.run(
      "cluster 3 --as v3.4 --bug auth_ops_skip_ci_save --seed 2\n"
      "until leader != none within 5s\nsettle\nrole add root\nuser add root:pw\n"
      "user grant-role root root\nrole add r1\nauth enable\nput b 1 --user root:pw\n"
      "role grant-permission r1 readwrite a --user root:pw\nsettle\nrun 200ms\n"
      "crash n3 keep all\nrestart n3\nsettle\nput /t/1 x --endpoints=n1 --user root:pw\nsettle");
  const sim::World& world = console.interpreter.world();
  const Picture logs = draw_raft_logs(panel_scene(world, world));
  EXPECT_TRUE(says(logs, "refused by n3: auth revision 6 < 7")) << logs.text_twin();
  EXPECT_TRUE(says(draw_revisions(panel_scene(world, world)), "n3 has diverged"));
}

TEST(Shells, SelectingAnEntryHighlightsItsRevisionWatcherAndRange) {
  TestConsole console = script::elected();
  console.run("watch a --prefix --via n1 &\nwatch b --prefix --via n1 &\nsettle");
  console.run("put a1 x\nput b1 y\nsettle");
  const sim::World& world = console.interpreter.world();
  Scene scene = panel_scene(world, world);
  scene.selected = {Ref::Kind::Entry, 1, world.member(1).running().applied.value() - 1};
  for (const auto draw : {draw_revisions, draw_watchers, draw_interval_tree}) {
    const Picture picture = draw(scene);
    EXPECT_TRUE(says(picture, kRelatedSuffix)) << picture.text_twin();
    for (const Item& item : picture.items) {
      const bool is_other = item.name.starts_with("b1 ") || item.name.starts_with("Range [b") ||
                            item.name.find("watches [\"b") != std::string::npos;
      EXPECT_FALSE(is_other && item.name.ends_with(kRelatedSuffix)) << item.name;
    }
  }
}

}  // namespace
}  // namespace orrery::scene
