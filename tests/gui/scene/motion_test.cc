// Tests that every frame of the animation between two pictures can be inspected.
#include <algorithm>
#include <cmath>

#include <gtest/gtest.h>

#include "gui/scene/base/animation.h"
#include "gui/scene/cluster/cluster_model.h"
#include "gui/scene/views/views.h"
#include "tests/sim/cluster.h"

namespace orrery::scene {
namespace {

using sim::World;
using namespace sim::testing;
using sim::testing::put;

Picture with_box(const std::string& part, const Rect& at, Color fill,
                 std::optional<Point> elsewhere = {}) {
  Picture out{.size = Size(400, 100)};
  out.begin({.name = part, .elsewhere = elsewhere});
  out.round(at, fill);
  return out;
}

TEST(Motion, AShapeIsInterpolatedFromItsOldBoundsToItsNewOnes) {
  const Picture before = with_box("a", Rect(0, 0, 10, 10), Color::Good);
  const Picture now = with_box("a", Rect(100, 0, 30, 10), Color::Good);
  EXPECT_TRUE(differs(before, now));
  EXPECT_FALSE(differs(now, now));
  EXPECT_EQ(between(before, now, 0).shapes.front().at, Rect(0, 0, 10, 10));
  EXPECT_EQ(between(before, now, 0.5).shapes.front().at, Rect(50, 0, 20, 10));
  EXPECT_EQ(between(before, now, 1).shapes, now.shapes);
}

TEST(Motion, ATextIsNotCutWhileItReplacesAShorterOne) {
  const auto with_text = [](const Rect& at, const char* words) {
    Picture out{.size = Size(400, 100)};
    out.begin({.name = "role"});
    out.text(at, words, Color::Text, Face::Normal, Align::Centre);
    return out;
  };
  const Picture frame = between(with_text(Rect(80, 0, 40, 10), "leader"),
                                with_text(Rect(50, 0, 100, 10), "leader, term 2"), 0.5);
  ASSERT_EQ(frame.shapes.size(), 2U);
  EXPECT_EQ(frame.shapes[0].at, Rect(80, 0, 40, 10));
  EXPECT_EQ(frame.shapes[1].at, Rect(50, 0, 100, 10));
}

TEST(Motion, TextStaysVisibleWhileAHighlightComesOrGoesBehindIt) {
  Picture plain{.size = Size(400, 100)};
  plain.begin({.name = "row"});
  plain.text(Rect(0, 0, 50, 10), "k1");
  Picture marked = with_box("row", Rect(0, 0, 400, 10), Color::Good);
  marked.text(Rect(0, 0, 50, 10), "k1");
  for (const Picture& frame : {between(plain, marked, 0.5), between(marked, plain, 0.5)}) {
    ASSERT_EQ(frame.shapes.size(), 2U);
    EXPECT_EQ(frame.shapes[0].alpha, 0.5);
    EXPECT_EQ(frame.shapes[1].text, "k1");
    EXPECT_EQ(frame.shapes[1].alpha, 1);
  }
}

TEST(Motion, ANewShapeMovesInFromItsOriginAndARemovedOneMovesOutToItsDestination) {
  const Picture nothing{.size = Size(400, 100)};
  const Picture sent = with_box("m", Rect(100, 40, 20, 20), Color::Card, Point(10, 50));
  EXPECT_EQ(between(nothing, sent, 0).shapes.front().at.centre(), Point(10, 50));
  EXPECT_EQ(between(nothing, sent, 0.5).shapes.front().at.centre(), Point(60, 50));
  Picture taken = nothing;
  taken.begin({.name = "m", .elsewhere = Point(310, 50)});
  const Picture arriving = between(sent, taken, 0.5);
  ASSERT_EQ(arriving.shapes.size(), 1U);
  EXPECT_EQ(arriving.shapes.front().at.centre(), Point(210, 50));
  EXPECT_TRUE(between(sent, taken, 1).shapes.empty());
}

TEST(Motion, WithReducedMotionAChangedShapeGetsARingInstead) {
  const Picture before = with_box("a", Rect(0, 0, 10, 10), Color::Good);
  const Picture now = with_box("a", Rect(0, 0, 10, 10), Color::Bad);
  EXPECT_EQ(ringed(before, now).shapes.size(), 2U);
  EXPECT_EQ(ringed(now, now).shapes.size(), 1U);
}

const Shape* shape_of(const Picture& picture, const std::string& part) {
  for (const Shape& shape : picture.shapes) {
    if (shape.part >= 0 && picture.parts[static_cast<std::size_t>(shape.part)].name == part) {
      return &shape;
    }
  }
  return nullptr;
}

Scene scene_with(const World& now, const World& before) {
  const Size viewport_size(952, 456);
  return {.now = now,
          .before = before,
          .viewport_size = viewport_size,
          .visible = Rect(Point(), viewport_size)};
}

Picture stage_of(const World& now, const World& before) {
  return draw_cluster(scene_with(now, before));
}

struct Passed {
  World before;
  World now;
};

// The next default step that leads from one to the other.
template <class Condition>
Passed step_that(World world, Condition&& leads) {
  for (int i = 0; i < 200'000; ++i) {
    World before = world;
    const auto action = world.next();
    if (!action || !world.perform(*action)) break;
    if (leads(before, world)) return {before, world};
  }
  ADD_FAILURE() << "no such step";
  return {world, world};
}

// The stage's own motions, of real steps.
TEST(Motion, ACrashedMemberEmptiesFromTheTop) {
  const World before = elected();
  World now = before;
  ASSERT_TRUE(now.perform(sim::Crash{.member = 2, .survivors = {}}));
  const Picture half = between(stage_of(before, before), stage_of(now, before), 0.5);
  EXPECT_TRUE(std::ranges::any_of(half.shapes, [](const Shape& shape) {
    return shape.drained == 0.5 && shape.kind == Shape::Kind::Ellipse;
  }));
}

TEST(Motion, ASentMessageAnimatesFromItsSender) {
  const World before = elected();
  World now = before;
  ASSERT_TRUE(now.perform(put("a", "1", 1, 1)));
  const Picture sent = stage_of(now, before);
  const std::string part = "message c1->n1 calls#1";
  const Shape* card = shape_of(sent, "c1 card");
  ASSERT_TRUE(card != nullptr && shape_of(sent, part) != nullptr);
  EXPECT_EQ(shape_of(stage_of(before, before), part), nullptr);
  const auto listed = std::ranges::find(sent.parts, part, &ShapeGroup::name);
  EXPECT_EQ(listed->elsewhere, card->at.centre());
}

TEST(Motion, ADeliveredMessageAnimatesToItsReceiver) {
  World before = elected();
  ASSERT_TRUE(before.perform(put("a", "1", 1, 1)));
  const auto action = before.next();
  ASSERT_TRUE(action && holds_alternative<sim::Deliver>(*action));
  World now = before;
  ASSERT_TRUE(now.perform(*action));
  const Picture sent = stage_of(before, before);
  const Picture taken = stage_of(now, before);
  const std::string part = "message c1->n1 calls#1";
  ASSERT_NE(shape_of(sent, part), nullptr);
  EXPECT_EQ(shape_of(taken, part), nullptr);
  const Shape* member = shape_of(taken, "n1 body");
  ASSERT_NE(member, nullptr);
  const auto listed = std::ranges::find(taken.parts, part, &ShapeGroup::name);
  ASSERT_NE(listed, taken.parts.end());
  EXPECT_EQ(listed->elsewhere, member->at.centre());
}

// Is a vote the next thing that arrives?
bool brings_vote(const World& world) {
  const auto action = world.next();
  const auto* deliver = action ? get_if<sim::Deliver>(&*action) : nullptr;
  if (deliver == nullptr) return false;
  const auto* message = get_if<raftpb::Message>(&world.network().find(deliver->message)->payload);
  return message != nullptr && message->type == raftpb::MessageType::VoteResp;
}

TEST(Motion, AVoteResponseAnimatesToItsMarkerOnTheCandidate) {
  const auto [before, now] = step_that(
      World(sim::WorldConfig{}), [](const World& a, const World& /*b*/) { return brings_vote(a); });
  const Picture picture = stage_of(now, before);
  const auto vote = std::ranges::find_if(picture.parts, [&](const ShapeGroup& part) {
    return part.name.starts_with("message ") && part.elsewhere &&
           shape_of(picture, part.name) == nullptr;
  });
  ASSERT_NE(vote, picture.parts.end());
  EXPECT_TRUE(std::ranges::any_of(picture.shapes, [&](const Shape& shape) {
    const std::string part = picture.parts[static_cast<std::size_t>(shape.part)].name;
    return part.find(" vote n") != std::string::npos && shape.fill == Color::Text &&
           Line(shape.at.centre(), *vote->elsewhere).length() < 0.5;
  })) << "it goes elsewhere";
}

World with_a_put() {
  World world = elected();
  EXPECT_TRUE(world.perform(put("hello", "world")));
  return world;
}

TEST(Motion, ALogEntryTurnsFromDashedToSolidWhenItReachesDisk) {
  const auto on_disk = [](const World& world) {
    const LogEnd log = shown_members(world)[leader_of(world) - 1].log;
    return log.last == 5 && log.cells.back().on_disk;
  };
  const auto [before, now] = step_that(with_a_put(), [&](const World& a, const World& b) {
    return shown_members(a)[leader_of(a) - 1].log.last == 5 && !on_disk(a) && on_disk(b);
  });
  const std::string part = text("n{} entry 5", leader_of(now));
  const Picture from = stage_of(before, before);
  const Picture to = stage_of(now, before);
  ASSERT_NE(shape_of(to, part), nullptr);
  const Rect cell = shape_of(to, part)->at;
  const auto dashed = [&](const Picture& picture) {
    return std::ranges::any_of(
        picture.shapes, [&](const Shape& shape) { return shape.at == cell && shape.dashed; });
  };
  EXPECT_TRUE(dashed(from));
  EXPECT_TRUE(dashed(between(from, to, 0.5)));
  EXPECT_FALSE(dashed(to));
}

TEST(Motion, TheCommitLineGrowsGraduallyWhenTheCommitIndexAdvances) {
  const auto committed = [](const World& world) { return shown_members(world)[0].log.committed; };
  const auto [before, now] = step_that(with_a_put(), [&](const World& a, const World& b) {
    return committed(a) == 4 && committed(b) == 5;
  });
  const Picture from = stage_of(before, before);
  const Picture to = stage_of(now, before);
  const Shape* was = shape_of(from, "n1 committed");
  const Shape* is = shape_of(to, "n1 committed");
  ASSERT_TRUE(was != nullptr && is != nullptr);
  EXPECT_LT(was->at.width() + 20, is->at.width());
  const double half = (was->at.width() + is->at.width()) / 2;
  EXPECT_TRUE(std::ranges::any_of(between(from, to, 0.5).shapes, [&](const Shape& shape) {
    return shape.fill == Color::Good && std::abs(shape.at.width() - half) < 0.5;
  }));
}

TEST(Motion, AWatcherThatCatchesUpMovesFromTheUnsyncedGroupToTheSyncedOne) {
  World world = with_a_put();
  ASSERT_TRUE(run_until(world, [](const World& w) { return answered(w) && caught_up(w); }));
  ASSERT_TRUE(world.perform(sim::testing::watch("hello", 1, "w1", 2, 1)));
  const auto behind = [](const World& w) {
    int count = 0;
    for (const auto& [key, watcher] : w.member(1).running().watches.watchers()) {
      if (watcher.place == watch::Place::Unsynced) ++count;
    }
    return count;
  };
  const auto [before, now] = step_that(
      world, [&](const World& a, const World& b) { return behind(a) == 1 && behind(b) == 0; });
  const Picture from = draw_watchers(scene_with(before, before));
  const Picture to = draw_watchers(scene_with(now, before));
  const auto card = std::ranges::find_if(
      to.parts, [](const ShapeGroup& part) { return part.name.starts_with("watcher "); });
  ASSERT_NE(card, to.parts.end());
  const Shape* was = shape_of(from, card->name);
  const Shape* is = shape_of(to, card->name);
  ASSERT_TRUE(was != nullptr && is != nullptr);
  EXPECT_GT(was->at.top(), is->at.top()) << "from the second group to the first";
  EXPECT_NE(to.text_twin().find("was in unsynced"), std::string::npos);
}

}  // namespace
}  // namespace orrery::scene
