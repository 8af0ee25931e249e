// Tests the content and layout of the Debugger's detailed cluster and watcher views.
#include <algorithm>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "gui/scene/stage/stage.h"
#include "gui/scene/views/views.h"
#include "tests/script/console/console_fixture.h"

namespace orrery::scene {
namespace {

using script::Stepping;

Scene seen_in(const Stepping& stepping, Size room) {
  const sim::World& world = stepping.interpreter.world();
  return {.now = world, .before = world, .room = room, .visible = Rect(Point(), room)};
}

Stepping with_clients(std::size_t members, std::size_t clients) {
  Stepping stepping;
  stepping.run(text("cluster {} --seed 1\nuntil leader != none within 5s\nsettle", members));
  for (std::size_t no = 1; no <= clients; ++no) stepping.run(text("put k {0} --client c{0}", no));
  stepping.run("settle");
  return stepping;
}

// Of those whose names have these words.
std::vector<Rect> areas_of(const Picture& picture, Ref::Kind kind, std::string_view words = {}) {
  std::vector<Rect> out;
  for (const Item& item : picture.items) {
    if (item.ref.kind == kind && script::has(item.name, words)) out.push_back(item.area);
  }
  return out;
}

bool is_written(const Picture& picture, std::string_view words) {
  return std::ranges::any_of(picture.shapes,
                             [&](const Shape& shape) { return script::has(shape.words, words); });
}

void expect_apart_inside(const std::vector<Rect>& areas, Size size) {
  for (std::size_t a = 0; a < areas.size(); ++a) {
    EXPECT_TRUE(Rect(Point(), size).contains(areas[a])) << a;
    for (std::size_t b = 0; b < a; ++b)
      EXPECT_FALSE(areas[a].intersects(areas[b])) << a << " " << b;
  }
}

// So many requests of c1 on their way to n1.
Stepping with_a_queue(int count) {
  Stepping stepping = with_clients(3, 0);
  stepping.run(text("repeat {} put k % --via n1 &", count));
  return stepping;
}

TEST(ClusterInDetail, MembersAndClientsStandApartInsideThePicture) {
  for (std::size_t members = 1; members <= 7; ++members) {
    const Stepping stepping = with_clients(members, 2);
    for (const Size room : {Size(380, 400), Size(640, 360), Size(1000, 700), Size(1800, 1100)}) {
      SCOPED_TRACE(text("{} members in {}", members, room.width()));
      const Picture picture = draw_cluster(seen_in(stepping, room));
      std::vector<Rect> areas = areas_of(picture, Ref::Kind::Member, "last log index");
      ASSERT_EQ(areas.size(), members);
      for (const Rect& client : areas_of(picture, Ref::Kind::Client)) areas.push_back(client);
      ASSERT_EQ(areas.size(), members + 2);
      expect_apart_inside(areas, picture.size);
      EXPECT_TRUE(picture.size == room || room.width() < 1000) << "it is whole";
    }
  }
}

std::size_t count_icons(const Picture& picture, Icon icon) {
  return static_cast<std::size_t>(std::ranges::count(picture.shapes, icon, &Shape::icon));
}

TEST(ClusterInDetail, MarksLastingFaultsUntilTheyEnd) {
  Stepping stepping = with_clients(3, 0);
  const Size room(1000, 700);
  stepping.run("hold n2 apply\nlink n3->n1 loss 30\ndisk n1 slow 200ms");

  const Picture faulty = draw_cluster(seen_in(stepping, room));

  EXPECT_EQ(count_icons(faulty, Icon::Pause), 1U);
  EXPECT_EQ(count_icons(faulty, Icon::Warn), 2U);
  EXPECT_EQ(areas_of(faulty, Ref::Kind::Member, "n2's apply lane (goroutine) is paused").size(),
            1U);
  EXPECT_EQ(areas_of(faulty, Ref::Kind::Member, "n1's fsyncs take 200 ms").size(), 1U);
  EXPECT_EQ(areas_of(faulty, Ref::Kind::Link, "n3->n1 has 30% loss").size(), 1U);

  stepping.run("release n2 apply\nlink n3->n1 ok\ndisk n1 ok");

  const Picture healthy = draw_cluster(seen_in(stepping, room));
  EXPECT_EQ(count_icons(healthy, Icon::Pause) + count_icons(healthy, Icon::Warn), 0U);
}

TEST(ClusterInDetail, ThreeMembersAreWholeInASmallPanel) {
  const Size room(434, 275);
  EXPECT_EQ(draw_cluster(seen_in(with_clients(3, 1), room)).size, room);
}

TEST(ClusterInDetail, AMemberHasItsFiguresAndItsLanes) {
  Stepping stepping = with_clients(3, 0);
  stepping.run("hold n2 apply\nput a 1 --via n1\nrun 300ms");
  Scene scene = seen_in(stepping, Size(900, 600));
  scene.badges = {"aaaa", "bbbb", "cccc"};
  const Picture picture = draw_cluster(scene);
  for (const char* words :
       {"revision 2", "# bbbb", "commit", "applied", "mem", "disk", "virtual time"}) {
    EXPECT_TRUE(is_written(picture, words)) << words;
  }
  const std::vector<Rect> lanes = areas_of(picture, Ref::Kind::Lane, "n2 apply");
  ASSERT_EQ(lanes.size(), 1U) << picture.text_twin();
  const auto at = static_cast<std::size_t>(picture.item_at(lanes[0].centre()));
  EXPECT_EQ(picture.items[at].ref.kind, Ref::Kind::Lane);
  EXPECT_TRUE(areas_of(draw_stage(scene), Ref::Kind::Lane).empty()) << "the story has none";
}

TEST(ClusterInDetail, TheLogMakesWayWhereItIsLow) {
  const Stepping stepping = with_clients(3, 1);
  EXPECT_FALSE(areas_of(draw_cluster(seen_in(stepping, Size(900, 600))), Ref::Kind::Entry).empty());
  EXPECT_TRUE(areas_of(draw_cluster(seen_in(stepping, Size(900, 320))), Ref::Kind::Entry).empty());
}

TEST(ClusterInDetail, NobodyIsLeftOut) {
  Stepping stepping = with_clients(3, 10);
  stepping.run("watch a --name one &\nwatch b --name two &\nsettle");
  stepping.run(
      text("member remove {:x}\nrun 3s", stepping.interpreter.world().member(2).id().value()));
  const Picture picture = draw_cluster(seen_in(stepping, Size(900, 600)));
  EXPECT_EQ(areas_of(picture, Ref::Kind::Client).size(), 10U);
  for (const char* words : {"n2, removed", "one: ", "two: "}) {
    EXPECT_TRUE(script::has(picture.text_twin(), words)) << words << picture.text_twin();
  }
}

TEST(ClusterInDetail, TheTwoDirectionsOfALinkDoNotMeet) {
  Stepping stepping = with_clients(3, 0);
  stepping.run("repeat 6 put k % --via n1 &");
  bool both_ways = false;
  for (int step = 0; step < 150; ++step) {
    stepping.run("step");
    const Picture picture = draw_cluster(seen_in(stepping, Size(900, 500)));
    expect_apart_inside(areas_of(picture, Ref::Kind::Message), picture.size);
    const std::string said = picture.text_twin();
    both_ways = both_ways || (script::has(said, "n1->n3") && script::has(said, "n3->n1"));
  }
  EXPECT_TRUE(both_ways);
}

TEST(ClusterInDetail, ChipsOfOneQueueDoNotOverlapAndFoldBeyondSix) {
  const Picture picture = draw_cluster(seen_in(with_a_queue(40), Size(1600, 900)));
  const std::vector<Rect> chips = areas_of(picture, Ref::Kind::Message, "c1->n1");
  EXPECT_LE(chips.size(), 6U);
  EXPECT_GE(chips.size(), 2U);
  expect_apart_inside(chips, picture.size);
  EXPECT_TRUE(is_written(picture, text("+{}", 40 - chips.size())));
}

TEST(ClusterInDetail, TheNextToArriveStandsNearestToItsAddressee) {
  const Picture picture = draw_cluster(seen_in(with_a_queue(3), Size(1200, 500)));
  const Point n1 = areas_of(picture, Ref::Kind::Member, "n1, ").front().centre();
  const Rect next = areas_of(picture, Ref::Kind::Message, "next in its channel").front();
  const std::vector<Rect> others = areas_of(picture, Ref::Kind::Message, "queued behind");
  ASSERT_EQ(others.size(), 2U);
  for (const Rect& other : others) {
    EXPECT_LT(Line(next.centre(), n1).length(), Line(other.centre(), n1).length());
  }
}

TEST(WatchersInDetail, AllAreReachedAndOnlyWhatIsSeenIsMade) {
  Stepping stepping = with_clients(3, 0);
  stepping.run("repeat 100 watch k% --via n1 &\nwatch last --via n3 --name late &\nsettle");
  Scene scene = seen_in(stepping, Size(740, 300));
  const Picture top = draw_watchers(scene);
  EXPECT_LT(areas_of(top, Ref::Kind::Watcher).size(), 10U);
  EXPECT_FALSE(is_written(top, "k100"));
  ASSERT_TRUE(apply_view_action(scene.view, top.gestures.at("end")));
  const Picture end = draw_watchers(scene);
  for (const char* words : {"synced  100", "k100", "0/128"}) {
    EXPECT_TRUE(is_written(end, words)) << words;
  }
  scene.member = 3;
  EXPECT_TRUE(is_written(draw_watchers(scene), "late"));
}

}  // namespace
}  // namespace orrery::scene
