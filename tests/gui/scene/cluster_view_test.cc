// Tests the Cluster view: what it says about members, links, clients and messages, and that it fits every size.
#include <cmath>
#include <set>

#include "gui/scene/actions/context_actions.h"
#include "gui/scene/cluster/cluster_layout.h"
#include "tests/gui/scene/shown_run.h"

namespace orrery::scene {
namespace {

constexpr Size kThumbnail{240, 150};

std::size_t count_items(const Picture& picture, Ref::Kind kind) {
  return static_cast<std::size_t>(
      std::ranges::count(picture.items, kind, [](const Item& item) { return item.ref.kind; }));
}

std::size_t count_icons(const Picture& picture, Icon icon) {
  return static_cast<std::size_t>(std::ranges::count(picture.shapes, icon, &Shape::icon));
}

TEST(ClusterLayout, NotesCardsAndMembersNeverCoverEachOtherOrALink) {
  const std::vector<Size> rooms{{240, 100}, {360, 500}, {640, 260}, {640, 520}, {1900, 860}};
  for (std::size_t count = 1; count <= 9; ++count) {
    for (const Size viewport_size : rooms) {
      SCOPED_TRACE(
          text("{} members in {} by {}", count, viewport_size.width(), viewport_size.height()));
      const ClusterLayout layout = lay_out_cluster(Rect(Point(), viewport_size), count, true, 1);
      std::vector<Rect> boxes = layout.cards;
      for (const RingPlace& one : layout.members) boxes.push_back(one.note);
      for (const Rect& box : boxes) {
        const auto covers = [&](const Rect& other) { return other.intersects(box); };
        EXPECT_LE(std::ranges::count_if(boxes, covers), 1);
        for (const RingPlace& one : layout.members) {
          EXPECT_FALSE(covers(Rect::around(one.centre, layout.radius)));
          EXPECT_FALSE(crosses({one.centre, layout.members.front().centre}, box));
        }
      }
    }
  }
}

TEST(ClusterLayout, FiveMembersHaveLogsAndAClientBesideTheLabGuide) {
  const ClusterLayout layout = lay_out_cluster(Rect(0, 0, 560, 460), 5, true, 1);
  EXPECT_EQ(layout.detail, NoteDetail::RoleAndLog);
  EXPECT_FALSE(layout.cards.empty());
}

TEST(ClusterView, RandomClustersAreLegibleAndSelectableItemsExceptEntriesHaveActions) {
  for (std::uint32_t seed = 0; seed < 18; ++seed) {
    const std::uint32_t members = 1 + seed % 9;
    std::mt19937_64 random(seed);
    ShownRun run(static_cast<int>(members), seed);
    for (int i = 0; i < 25 && !HasFailure(); ++i) {
      run.attempt(random_line(random, members));
      const Size viewport_size(static_cast<double>(240 + random() % (i % 2 == 0 ? 600 : 1680)),
                               static_cast<double>(120 + random() % (i % 2 == 0 ? 500 : 960)));
      SCOPED_TRACE(text("seed {}, line {}, {} by {}", seed, i, viewport_size.width(),
                        viewport_size.height()));
      const Picture picture = run.draw("cluster", viewport_size);
      expect_legible(picture, viewport_size);
      for (const Item& item : picture.items) {
        EXPECT_FALSE(item.name.empty());
        if (item.ref.kind == Ref::Kind::Nothing || item.ref.kind == Ref::Kind::Entry) continue;
        EXPECT_FALSE(choices_for(run.world(), item.ref).rows.empty()) << item.name;
      }
      run.selected = picture.items[random() % picture.items.size()].ref;
    }
  }
}

TEST(ClusterView, NamesNoTermWhileEveryMemberIsDown) {
  ShownRun run(1);
  run.run("crash n1");
  Scene scene = run.scene();
  scene.is_at_rest = true;
  EXPECT_TRUE(picture_row("cluster").draw(run, scene).subtitle.starts_with("etcd"));
}

TEST(ClusterView, AnIdleClientIsShownWhileAMessageGoesToIt) {
  ShownRun run(1);
  run.run("put a 1");
  run.run("run 1s");
  ASSERT_EQ(count_items(run.draw("cluster"), Ref::Kind::Client), 0U);
  run.run("crash n1");
  const Picture picture = run.draw("cluster");
  ASSERT_EQ(count_items(picture, Ref::Kind::Message), 1U);
  EXPECT_EQ(count_items(picture, Ref::Kind::Client), 1U);
}

TEST(ClusterView, IdleClientsDoNotTakeAWatchingClientsCard) {
  ShownRun run(1);
  for (int no = 1; no <= 30; ++no) run.run(text("put a 1 --client=c{}", no));
  run.run("watch a --client=c31\nrun 1s");
  run.run("crash n1");
  EXPECT_TRUE(names(run.draw("cluster"), "c31, client of n1"));
}

TEST(ClusterView, AccessibleNamesListMembersEntriesClientsAndLinksInOrder) {
  ShownRun run;
  run.run("put hello world1\nsettle\nput hello world2 &");
  run.run("until leader.last > leader.commit within 1s\nstep 1");
  const Picture picture = run.draw("cluster");
  const Item* last = nullptr;
  for (const char* expected : {"n1, follower of n3 in term 2, 5 entries, 5 committed",
                               "entry 5 of n1, term 2: put hello world1, on disk, committed",
                               "n3, leader of term 2, 6 entries, 5 committed",
                               "entry 6 of n3, term 2: put hello world2, in memory only",
                               "c1, client of n1, put hello world2, waiting for an answer",
                               "n1 and n2 reach each other"}) {
    ASSERT_TRUE(names(picture, expected));
    EXPECT_TRUE(last == nullptr || item_named(picture, expected) > last) << expected;
    last = item_named(picture, expected);
  }
}

TEST(ClusterView, AMessageInFlightCanBeDeliveredAtEverySize) {
  ShownRun run;
  run.run("hold n3->n2\nput a 1\nrelease");
  for (const Size viewport_size : {kThumbnail, Size(900, 600)}) {
    const Picture picture = run.draw("cluster", viewport_size);
    ASSERT_TRUE(names(picture, "n3 to n2: AppendEntries 5 (MsgApp, "));
    EXPECT_TRUE(item_named(picture, "AppendEntries 5")->command.starts_with("perform deliver "));
  }
  EXPECT_TRUE(shows(run.draw("cluster"), "|AppendEntries 5|"));
}

TEST(ClusterView, ALongQueueShowsItsFirstMessageAndACountThatSelectsTheNext) {
  ShownRun run;
  run.run("repeat 40 put k % --via n1 &");
  const Picture picture = run.draw("cluster");
  ASSERT_TRUE(shows(picture, "|+39|"));
  run.selected = item_named(picture, "39 more messages from c1 to n1")->ref;
  EXPECT_TRUE(shows(run.draw("cluster"), "|put k 2|"));
  run.selected.text = "c1->n1 calls#33";
  EXPECT_TRUE(shows(run.draw("cluster"), "|put k 33|"));
}

TEST(ClusterView, HeldMessagesBetweenFiveMembersAreSmallUntilSelected) {
  ShownRun run(5);
  run.run("hold n3->n2 MsgApp");
  run.run("repeat 4 put key% value --via=n3 &\nrun 20ms");
  const Picture picture = run.draw("cluster");
  ASSERT_TRUE(names(picture, "held until you release it"));
  EXPECT_LT(item_named(picture, "held until")->area.width(), 30);
  run.selected = item_named(picture, "held until")->ref;
  EXPECT_TRUE(shows(run.draw("cluster"), "|AppendEntries"));
}

TEST(ClusterView, ALearnerIsASquareAndStaysOneWhileItIsDown) {
  ShownRun run;
  run.run(kAddLearner);
  for (const Size viewport_size : {kThumbnail, Size(900, 600)}) {
    EXPECT_TRUE(names(run.draw("cluster", viewport_size), "n4, learner"));
    EXPECT_EQ(shapes_of(run.draw("cluster", viewport_size), "n4 body").at(0).kind,
              Shape::Kind::Round);
  }
  run.run("settle\ncrash n4");
  const Shape body = shapes_of(run.draw("cluster"), "n4 body").at(0);
  EXPECT_TRUE(body.kind == Shape::Kind::Round && body.dashed && body.fill == Color::Faint);
}

TEST(ClusterView, ALearnerDoesNotCountTowardAMajority) {
  ShownRun run;
  run.run(text("{}\nsettle\npartition n1 n4", kAddLearner));
  EXPECT_TRUE(names(run.draw("cluster"), "Partitioned: n1, n4: Heal"));
}

TEST(ClusterView, ALeaderHasAClosedRingAndAFollowerItsElectionTimeout) {
  const Picture picture = ShownRun().draw("cluster");
  EXPECT_EQ(shapes_of(picture, "n3 ring").back().kind, Shape::Kind::Ellipse);
  const Shape arc = shapes_of(picture, "n1 ring").back();
  EXPECT_TRUE(arc.kind == Shape::Kind::Arc && arc.share > 0 && arc.share < 1);
}

TEST(ClusterView, ACrashedMemberShowsTheLogOnItsDisk) {
  ShownRun run;
  run.run("put a 1\nsettle\nput a 2 &\nuntil leader.last > leader.durable within 1s\ncrash n3");
  EXPECT_TRUE(names(run.draw("cluster"), "n3, down, 5 entries"));
  EXPECT_FALSE(names(run.draw("cluster"), "entry 6 of n3"));
}

TEST(ClusterView, ARemovedMemberIsNotDrawn) {
  ShownRun run;
  run.run(text("run 6s\nmember remove {:x} --via n3\nrun 3s", run.world().member(2).id().value()));
  EXPECT_TRUE(shapes_of(run.draw("cluster"), "n2 body").empty());
}

TEST(ClusterView, ALongLogShowsItsEndAndHidesTheCommitIndexDuringAQuizQuestion) {
  ShownRun run;
  run.run("repeat 94 put k %\nsettle");
  EXPECT_TRUE(names(run.draw("cluster"), "entry 98 of n1"));
  EXPECT_TRUE(names(run.draw("cluster"), "entries 1 to 9"));
  Scene asking = run.scene();
  asking.hides_commit = true;
  EXPECT_FALSE(names(draw_cluster(asking), "committed"));
  EXPECT_TRUE(shapes_of(draw_cluster(asking), "n1 committed").empty());
}

TEST(ClusterView, ACutLinkHasScissorsAndAOneWayLinkAnArrowTheWayThatWorks) {
  ShownRun run;
  run.run("cut n1<->n2");
  EXPECT_EQ(count_icons(run.draw("cluster"), Icon::Scissors), 1U);
  run.run("heal\ncut n2->n3");
  const Picture picture = run.draw("cluster");
  EXPECT_TRUE(names(picture, "n2 can't send to n3"));
  const Line way(shapes_of(picture, "n3 body").at(0).at.centre(),
                 shapes_of(picture, "n2 body").at(0).at.centre());
  EXPECT_NEAR(std::remainder(shapes_of(picture, "badge n2->n3").back().angle - way.turn(), 360), 0,
              1);
}

TEST(ClusterView, OngoingFaultsAreMarkedAndTheirButtonsClearThem) {
  ShownRun run;
  run.run("hold n2 apply\nlink n3->n1 loss 30\ndisk n1 slow 200ms\nclock n3 0");
  for (const Size viewport_size : {kThumbnail, Size(900, 600)}) {
    const Picture faulty = run.draw("cluster", viewport_size);
    EXPECT_EQ(count_icons(faulty, Icon::Pause), 2U);
    EXPECT_EQ(count_icons(faulty, Icon::Warn), 2U);
    for (const char* expected : {"n2's apply loop is paused", "n1's fsyncs take 200 ms",
                                 "n3->n1 has 30% loss", "n3's clock runs at 0 %"}) {
      EXPECT_TRUE(names(faulty, expected));
    }
  }
  apply_view_action(run.view,
                    item_named(run.draw("cluster", kThumbnail), "3 more faults")->view_action);
  for (const Item& item : run.draw("cluster", kThumbnail).items) {
    if (item.is_button) run.run(item.command);
  }
  EXPECT_TRUE(names(run.draw("cluster"), "no faults"));
}

TEST(ClusterView, GrantedRejectedAndPendingVotesAreDrawnDifferently) {
  ShownRun run;
  run.run("cluster 3 --seed 1\ncampaign n1\ncampaign n2\ncampaign n3");
  std::set<std::pair<bool, Color>> seen;
  for (int step = 0; step < 200 && seen.size() < 3; ++step) {
    run.run("step");
    const Picture picture = run.draw("cluster");
    for (const ShapeGroup& part : picture.parts) {
      if (!script::has(part.name, " vote n")) continue;
      seen.emplace(shapes_of(picture, part.name).at(0).dashed,
                   shapes_of(picture, part.name).at(0).pen);
    }
  }
  EXPECT_EQ(seen, (std::set<std::pair<bool, Color>>{
                      {false, Color::Text}, {false, Color::Bad}, {true, Color::Muted}}));
}

TEST(ClusterView, TheActiveClientGetsACardAndTheMoreClientsLinkPagesThroughTheRest) {
  ShownRun run;
  for (int no = 1; no <= 12; ++no) run.run(text("watch k{0} --client c{0}", no));
  run.run("put k again --client c11");
  const Size viewport_size(640, 520);
  EXPECT_TRUE(names(run.draw("cluster", viewport_size), "c11, client of n1, put k again"));
  std::set<std::uint64_t> seen;
  for (int page = 0; page < 12; ++page) {
    const Picture picture = run.draw("cluster", viewport_size);
    EXPECT_LT(count_items(picture, Ref::Kind::Client), 12U);
    for (const Item& item : picture.items) {
      if (item.ref.kind == Ref::Kind::Client) seen.insert(item.ref.number);
    }
    apply_view_action(run.view, item_named(picture, "more clients")->view_action);
  }
  EXPECT_EQ(seen.size(), 12U);
}

TEST(ClusterView, AWatchingClientsCardListsTheRevisionsItReceived) {
  ShownRun run;
  run.run("put hello 1\nwatch hello --rev=1 --client c2 &\nput hello 2\nsettle");
  EXPECT_TRUE(names(run.draw("cluster"),
                    "c2, client of n1, watches hello, received rev 2, 3; awaits new events"));
}

TEST(ClusterView, NumberedCauseMarkersOnTheSameMemberDoNotOverlap) {
  const ShownRun run;
  Scene scene = run.scene();
  scene.causes = {{server::member_address(2), 1}, {server::member_address(2), 2, true}};
  const Picture picture = draw_cluster(scene);
  EXPECT_FALSE(
      shapes_of(picture, "cause 1").at(0).at.intersects(shapes_of(picture, "cause 2").at(0).at));
}

TEST(ClientCards, AFailedCompareGetsNoCheckMark) {
  ShownRun run;
  for (const bool succeeds : {true, false}) {
    run.run(R"(txn if version("a") = "0" then put a 1)");
    const Picture picture = run.draw("cluster");
    EXPECT_EQ(std::ranges::count(shapes_of(picture, "c1 card"), Icon::Check, &Shape::icon) > 0,
              succeeds);
    EXPECT_TRUE(shows(picture, succeeds ? "OK, revision 2" : "compare failed"));
    EXPECT_EQ(run.branch_summary().calls().back().tone == narration::Tone::Safe, succeeds);
  }
}

}  // namespace
}  // namespace orrery::scene
