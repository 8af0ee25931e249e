// Tests the positions of members, clients and messages on the stage, without a window.
#include <array>

#include <gtest/gtest.h>

#include "gui/scene/stage/message_positions.h"
#include "gui/scene/stage/stage_layout.h"

namespace orrery::scene {
namespace {

// As the words are at so many percent; a font wider than most.
StageSizes sizes_at(double scale) {
  StageSizes out;
  out.radius = 32 * (1 + (scale - 1) * 0.3);
  out.least_radius = 20 * scale;
  out.cell = std::max(32 * (1 + (scale - 1) * 0.5), 24 * scale + 6);
  out.least_cell_height = 15 * scale + 2;
  out.cell_height = std::max(32 * (1 + (scale - 1) * 0.3), 15 * scale + 4);
  out.label = 15 * scale;
  out.body = 18 * scale;
  out.role = 126 * scale;
  out.pill = 165 * scale;
  out.title = 18 * scale;
  out.card = Size(112 * scale + 100, 85 * scale);
  out.slim = Size(112 * scale + 100, 47 * scale);
  out.legend = Size(170 * scale, 69 * scale);
  return out;
}

struct Thing {
  std::string name;
  Rect box;
};

std::vector<Thing> things_of(const StageLayout& plan, const StageSizes& sizes) {
  std::vector<Thing> out;
  for (std::size_t i = 0; i < plan.seats.size(); ++i) {
    for (const Rect& box : plan.seats[i].boxes(sizes)) {
      out.push_back({text("member {}", i + 1), box});
    }
  }
  for (std::size_t i = 0; i < plan.clients.size(); ++i) {
    out.push_back({text("client {}", i + 1), plan.clients[i]});
  }
  if (!plan.legend.empty()) out.push_back({"legend", plan.legend});
  return out;
}

void expect_apart(const StageLayout& plan, const StageSizes& sizes) {
  const std::vector<Thing> things = things_of(plan, sizes);
  const Rect whole(Point(), plan.size);
  for (std::size_t a = 0; a < things.size(); ++a) {
    EXPECT_TRUE(whole.contains(things[a].box)) << things[a].name << " sticks out";
    for (std::size_t b = a + 1; b < things.size(); ++b) {
      const Rect both = things[a].box.intersected(things[b].box);
      EXPECT_FALSE(both.width() > 1 && both.height() > 1)
          << things[a].name << " and " << things[b].name << " overlap";
    }
  }
}

struct Room {
  const char* name;
  Size size;
};

constexpr std::array kRooms{
    Room{"beside the guide at 1280x800", {952, 456}}, Room{"without a guide", {1280, 456}},
    Room{"beside the guide at 1024x700", {696, 356}}, Room{"at 1920x1080", {1592, 736}}};

StageCounts counts(std::size_t members, std::size_t clients) {
  StageCounts out{.members = members};
  for (std::size_t i = 0; i < clients; ++i) out.clients.push_back(i % members);
  return out;
}

TEST(StageLayout, NobodyCoversAnybody) {
  for (const Room& room : kRooms) {
    for (const double scale : {0.8, 1.0, 1.5, 2.0}) {
      const StageSizes sizes = sizes_at(scale);
      for (std::size_t members = 1; members <= 7; ++members) {
        for (const std::size_t clients : {0U, 1U, 2U, 4U, 8U}) {
          SCOPED_TRACE(::testing::Message() << room.name << ", text " << scale << ", " << members
                                            << " members, " << clients << " clients");
          const StageLayout plan = plan_stage(counts(members, clients), room.size, sizes);
          ASSERT_EQ(plan.seats.size(), members);
          ASSERT_EQ(plan.clients.size(), clients);
          expect_apart(plan, plan.sizes);
        }
      }
    }
  }
}

TEST(StageLayout, AClassesClusterIsWholeBesideTheGuide) {
  const Size room(952, 456);
  for (std::size_t members = 1; members <= 7; ++members) {
    for (const std::size_t clients : {0U, 1U, 3U, 4U}) {
      const StageLayout plan = plan_stage(counts(members, clients), room, sizes_at(1));
      EXPECT_EQ(plan.size, room) << members << " members, " << clients << " clients";
    }
  }
}

// What a window of 1280x800 leaves for the stage when the text is large and the guide stands below it.
TEST(StageLayout, ThreeMembersAreWholeWhereTheTextIsLarge) {
  for (const auto& [scale, height] : {std::pair(1.0, 300.0), {1.5, 320.0}, {2.0, 272.0}}) {
    const Size room(1266, height);
    const StageLayout plan = plan_stage(counts(3, 1), room, sizes_at(scale));
    EXPECT_EQ(plan.size, room) << "text " << scale;
    expect_apart(plan, plan.sizes);
  }
}

// Who stands below n1 isn't linked with it through its log.
TEST(StageLayout, NoLinkPassesBehindALog) {
  for (const Room& room : kRooms) {
    const StageLayout plan = plan_stage(counts(3, 1), room.size, sizes_at(1));
    for (std::size_t a = 0; a < 3; ++a) {
      for (std::size_t b = a + 1; b < 3; ++b) {
        const Line link = link_between(plan.seats[a], plan.seats[b]);
        for (const ClientPlacement& seat : plan.seats) {
          EXPECT_FALSE(meets(seat.log, link)) << room.name << ", " << a + 1 << " and " << b + 1;
        }
      }
    }
  }
}

TEST(StageLayout, EachSideOfACutNetworkHasItsPanel) {
  for (const Room& room : kRooms) {
    for (std::size_t members = 2; members <= 7; ++members) {
      for (const std::size_t clients : {0U, 1U, 3U}) {
        SCOPED_TRACE(::testing::Message()
                     << room.name << ", " << members << " members, " << clients << " clients");
        StageCounts who = counts(members, clients);
        for (std::size_t i = (members + 1) / 2; i < members; ++i) who.other_side.push_back(i);
        const StageSizes sizes = sizes_at(1);
        const StageLayout plan = plan_stage(who, room.size, sizes);
        expect_apart(plan, plan.sizes);
        ASSERT_EQ(plan.panels.size(), 2U);
        EXPECT_FALSE(plan.panels[0].intersects(plan.panels[1]));
        for (std::size_t i = 0; i < members; ++i) {
          const std::size_t side = i < (members + 1) / 2 ? 0 : 1;
          for (const Rect& box : plan.seats[i].boxes(plan.sizes)) {
            EXPECT_TRUE(plan.panels[side].contains(box)) << "member " << i + 1;
          }
        }
      }
    }
  }
}

TEST(StageLayout, OnAPhoneTheSidesOfACutNetworkStandAboveEachOther) {
  for (const std::size_t first_cut_off : {1U, 2U}) {
    for (const std::size_t clients : {0U, 1U, 3U}) {
      StageCounts who = counts(3, clients);
      for (std::size_t i = first_cut_off; i < 3; ++i) who.other_side.push_back(i);

      const StageLayout plan = plan_stage(who, Size(390, 470), sizes_at(1));

      EXPECT_LE(plan.size.width(), 390) << "nothing has to be scrolled";
      ASSERT_EQ(plan.panels.size(), 2U);
      EXPECT_LT(plan.panels[0].bottom(), plan.panels[1].top());
      expect_apart(plan, plan.sizes);
      const Line outer(plan.seats[0].centre, plan.seats[2].centre);
      EXPECT_FALSE(meets(plan.seats[1].circle(), outer)) << "the link passes who stands between";
    }
  }
}

TEST(StageLayout, ALogHasRoomForEightEntriesWhereThereIsRoom) {
  EXPECT_EQ(plan_stage(counts(3, 1), Size(952, 456), sizes_at(1)).slots, 8U);
  EXPECT_EQ(plan_stage(counts(5, 1), Size(1280, 456), sizes_at(1)).slots, 8U);
  EXPECT_GE(plan_stage(counts(7, 1), Size(696, 356), sizes_at(1)).slots, 3U);
}

TEST(Places, AMessageLiesWhereItsDelayPutsItUnlessSomethingIsThere) {
  const Line way({100, 200}, {500, 200});
  const Size size(100, 30);
  const Size room(600, 400);
  const auto free = find_place(way, 0.5, size, {}, room);
  ASSERT_TRUE(free);
  EXPECT_EQ(free->centre(), Point(300, 200));

  const auto beside = find_place(way, 0.5, size, {*free}, room);
  ASSERT_TRUE(beside);
  EXPECT_FALSE(beside->intersects(*free));

  EXPECT_FALSE(find_place(way, 0.5, size, {Rect(Point(), room)}, room));
}

TEST(Places, AClientsLineGoesPastWhatStandsBetween) {
  const Rect card(20, 20, 200, 80);
  const Point centre(500, 60);
  const ClientReach straight = reach_for(card, centre, 40, {});
  EXPECT_TRUE(straight.is_free);
  EXPECT_EQ(straight.line.p1().y(), 60);
  EXPECT_NEAR(straight.line.p2().y(), 60, 0.001);

  const Rect log(300, 50, 60, 20);
  const ClientReach past = reach_for(card, centre, 40, {log});
  EXPECT_TRUE(past.is_free);
  EXPECT_FALSE(meets(log, past.line));

  const Rect wall(300, -1000, 10, 2000);
  EXPECT_FALSE(reach_for(card, centre, 40, {wall}).is_free);
}

}  // namespace
}  // namespace orrery::scene
