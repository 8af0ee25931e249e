// Tests what pictures say about a world through their item names, which a screen reader also reads.
#include "gui/scene/views/views.h"

#include <gtest/gtest.h>

#include "gui/scene/queries/cluster_checks.h"
#include "gui/scene/queries/inspect.h"
#include "tests/gui/application.h"
#include "tests/gui/words.h"
#include "tests/sim/cluster.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;
using sim::World;
using namespace sim::testing;
using sim::testing::put;

World with_history() {
  World world = elected();
  EXPECT_TRUE(world.perform(put("hello", "world1")));
  EXPECT_TRUE(world.perform(put("hello", "world2")));
  EXPECT_TRUE(run_until(world, [](const World& w) { return answered(w) && caught_up(w); }));
  return world;
}

Scene scene_of(const World& now, const World& before, QSizeF viewport_size = QSizeF(900, 600)) {
  testing::application();  // words are measured
  return {.now = now,
          .before = before,
          .viewport_size = plain(viewport_size),
          .visible = plain(QRectF(QPointF(), viewport_size))};
}

TEST(Views, TheClusterViewLabelsTheLeaderAndFollowers) {
  const World world = elected();
  const Picture picture = draw_cluster(scene_of(world, world));
  EXPECT_TRUE(names(picture, u"n%1, leader"_s.arg(leader_of(world))));
  EXPECT_TRUE(names(picture, u"follower"_s));
}

TEST(Views, MessagesInFlightCanBeDelivered) {
  World world = elected();
  ASSERT_TRUE(world.perform(put("a", "1")));
  ASSERT_TRUE(run_until(world, [](const World& w) { return w.network().in_flight() >= 1; }));
  const Picture picture = draw_cluster(scene_of(world, world));
  bool deliverable = false;
  for (const Item& item : picture.items) {
    deliverable = deliverable || item.command.starts_with("perform deliver ");
  }
  EXPECT_TRUE(deliverable);
}

TEST(Views, TheClusterViewLabelsACutLinkAndACrashedMember) {
  World world = elected();
  ASSERT_TRUE(world.perform(sim::Cut{server::member_address(1), server::member_address(2)}));
  ASSERT_TRUE(world.perform(sim::Crash{.member = 3, .survivors = {}}));
  const Picture picture = draw_cluster(scene_of(world, world));
  EXPECT_TRUE(names(picture, u"n1 can't send to n2"_s));
  EXPECT_TRUE(names(picture, u"n3, down"_s));
}

TEST(Views, LogsAreAlignedAndDecoded) {
  const World world = with_history();
  const Picture picture = draw_raft_logs(scene_of(world, world));
  for (const char* member : {"n1", "n2", "n3"}) {
    EXPECT_TRUE(names(picture, QString::fromLatin1(member) +
                                   u" index 6, term 2: put hello = world2, committed"_s));
  }
  std::vector<double> lefts;
  for (const Item& item : picture.items) {
    if (item.ref.kind == Ref::Kind::Entry && item.ref.number == 6)
      lefts.push_back(item.area.left());
  }
  ASSERT_EQ(lefts.size(), 3U);
  EXPECT_EQ(lefts[0], lefts[1]);
  EXPECT_EQ(lefts[1], lefts[2]);
}

TEST(Views, ANewEntryIsMarkedAsTouchedInEachMembersLog) {
  const World before = elected();
  const World now = with_history();
  const Picture picture = draw_raft_logs(scene_of(now, before));
  const auto touched = [](const Item& item) {
    return item.ref.number == 6 && item.name.ends_with("touched by this step");
  };
  EXPECT_EQ(std::ranges::count_if(picture.items, touched), 3);
}

TEST(Views, TheLogAndRevisionsViewsDrawOnlyVisibleRows) {
  World world = elected();
  for (int i = 0; i < 300; ++i) ASSERT_TRUE(world.perform(put("k" + std::to_string(i), "v")));
  ASSERT_TRUE(run_until(world, [](const World& w) { return answered(w) && caught_up(w); }));
  const Picture logs = draw_raft_logs(scene_of(world, world));
  EXPECT_LT(logs.items.size(), 150U);
  EXPECT_EQ(logs.size, scene_of(world, world).viewport_size);
  const Picture revisions = draw_revisions(scene_of(world, world));
  EXPECT_LT(revisions.items.size(), 150U);
}

TEST(Views, RevisionsShowPutsAndTombstones) {
  World world = with_history();
  rpc::DeleteRangeRequest gone;
  gone.key = Blob("hello");
  ASSERT_TRUE(world.perform(
      sim::Submit{1, client::BeginCall{.line = "del hello", .via = 0, .request = gone}}));
  ASSERT_TRUE(run_until(world, [](const World& w) { return answered(w) && caught_up(w); }));
  const Picture picture = draw_revisions(scene_of(world, world));
  EXPECT_TRUE(names(picture, u"hello at revision 2, put"_s));
  EXPECT_TRUE(names(picture, u"hello at revision 4, deleted"_s));
  EXPECT_TRUE(names(picture, u"keyIndex: {2, 3, 4t}"_s));
}

TEST(Views, TheWatchersViewShowsAWatcherAsUnsyncedAndThenSynced) {
  World world = with_history();
  ASSERT_TRUE(world.perform(sim::testing::watch("hello", 1, "w1", 1, 1)));
  const auto registered = [](const World& w) {
    return w.member(1).running().watches.unsynced().size() == 1;
  };
  ASSERT_TRUE(run_until(world, registered));
  EXPECT_TRUE(names(draw_watchers(scene_of(world, world)), u", unsynced"_s));
  EXPECT_FALSE(names(draw_watchers(scene_of(world, world)), u", synced"_s));
  const auto caught = [](const World& w) {
    return w.member(1).running().watches.synced().size() == 1;
  };
  ASSERT_TRUE(run_until(world, caught));
  EXPECT_TRUE(names(draw_watchers(scene_of(world, world)), u", synced"_s));
  EXPECT_FALSE(names(draw_watchers(scene_of(world, world)), u", unsynced"_s));
}

TEST(Views, TheIntervalTreeShowsRangesAndMarksThoseContainingALookedUpKey) {
  World world = with_history();
  rpc::WatchCreateRequest request;
  request.key = Blob("a");
  request.range_end = Blob("m");
  ASSERT_TRUE(world.perform(sim::Submit{
      1, client::BeginWatch{.line = "watch a m", .via = 1, .name = "w1", .request = request}}));
  const auto synced = [](const World& w) {
    return w.member(1).running().watches.synced().ranges().size() == 1;
  };
  ASSERT_TRUE(run_until(world, synced));
  Scene scene = scene_of(world, world);
  EXPECT_TRUE(names(draw_interval_tree(scene), u"[a, m)"_s));
  EXPECT_FALSE(names(draw_interval_tree(scene), u"it contains the key"_s))
      << "the last write is older than the watcher";
  scene.view.lookup = "hello";
  EXPECT_TRUE(names(draw_interval_tree(scene), u"it contains the key"_s));
}

TEST(Checks, AllInvariantsHoldAndHashesMatchInAHealthyIdleCluster) {
  World world = with_history();
  HashCache hashes;
  for (const CheckStatus& status : check_lights(world, hashes)) {
    EXPECT_EQ(status.state, CheckStatus::State::Holds) << status.name << ": " << status.sentence;
  }
  EXPECT_EQ(hashes.hash(world, 1), hashes.hash(world, 2));
}

TEST(Inspect, MarksWhatChanged) {
  const World before = elected();
  const World now = with_history();
  const Ref ref{.kind = Ref::Kind::Member, .member = 1};
  InspectorNode node = inspect(now, ref);
  mark_changes(node, inspect(before, ref));
  EXPECT_EQ(node.change, ItemChange::Changed);
  InspectorNode same = inspect(now, ref);
  mark_changes(same, inspect(now, ref));
  EXPECT_EQ(same.change, ItemChange::Same);
}

TEST(Inspect, AnEntryIsDecodedAndHasBytes) {
  const World world = with_history();
  const Ref ref{.kind = Ref::Kind::Entry, .member = 1, .number = 5};
  const InspectorNode node = inspect(world, ref);
  EXPECT_EQ(node.value, "put hello world1");
  EXPECT_NE(hex_dump(bytes_of(world, ref)).find("hello"), std::string::npos);
}

}  // namespace
}  // namespace orrery::gui
