// Tests the items and shapes for every state of each object on the stage. ORRERY_PICTURES names a folder for the
// pictures.
#include <algorithm>
#include <cmath>
#include <set>

#include <QDir>
#include <QImage>
#include <QPainter>
#include <gtest/gtest.h>

#include "gui/qt/paint/font_measurer.h"
#include "gui/qt/paint/painter.h"
#include "gui/scene/stage/stage.h"
#include "gui/scene/views/views.h"
#include "script/console/interpreter.h"
#include "script/language/parser.h"
#include "tests/gui/application.h"
#include "tests/gui/readable.h"
#include "tests/gui/words.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

class StageParts : public ::testing::Test {
 protected:
  void SetUp() override { testing::application(); }

  void perform(std::initializer_list<const char*> lines) {
    for (const char* line : lines) perform(std::string(line));
  }

  void perform(const std::string& line) {
    const auto command = script::parse_command_text("test", line);
    ASSERT_TRUE(command) << line << ": " << command.error().detail;
    const script::Outcome outcome = interpreter_.execute(*command, line);
    ASSERT_FALSE(outcome.error) << line << ": " << outcome.error->detail;
  }

  const sim::World& world() const { return interpreter_.world(); }

  Scene scene(const Ref& selected = {}) const {
    const QSizeF room(1280, 456);
    return {.now = world(),
            .before = world(),
            .selected = selected,
            .metrics = {.measurer = &font_measurer(100)},
            .room = plain(room),
            .visible = plain(QRectF(QPointF(), room))};
  }

  // Of the world as it is now.
  const Picture& draw(const Ref& selected = {}) { return show(draw_stage(scene(selected))); }

  const Picture& show(Picture picture) {
    picture_ = std::move(picture);
    testing::expect_whole(picture_, 100);
    keep();
    return picture_;
  }

  std::vector<Shape> shapes_of(const QString& part) const {
    std::vector<Shape> out;
    for (const Shape& shape : picture_.shapes) {
      if (shape.part < 0) continue;
      if (q(picture_.parts[static_cast<std::size_t>(shape.part)].name) == part)
        out.push_back(shape);
    }
    return out;
  }

  QStringList words_of(const QString& part) const {
    QStringList out;
    for (const Shape& shape : shapes_of(part)) {
      if (shape.kind == Shape::Kind::Words) out << q(shape.words);
    }
    return out;
  }

 private:
  void keep() {
    const QString folder = qEnvironmentVariable("ORRERY_PICTURES");
    if (folder.isEmpty()) return;
    const Theme theme;
    QImage image(q(picture_.size).toSize(), QImage::Format_RGB32);
    image.fill(theme.color(Color::Card));
    QPainter painter(&image);
    paint(painter, picture_, theme, QRectF(QPointF(), q(picture_.size)));
    painter.end();
    const char* test = ::testing::UnitTest::GetInstance()->current_test_info()->name();
    const QString name = u"%1-%2.png"_s.arg(QString::fromLatin1(test)).arg(++kept_);
    EXPECT_TRUE(image.save(QDir(folder).filePath(name)));
  }

  script::Interpreter interpreter_;
  Picture picture_;
  int kept_ = 0;
};

// -- members

TEST_F(StageParts, HeldMessagesBetweenFiveMembersAreOneBadgeOnEachLink) {
  perform({"cluster 5", "run 200ms", "campaign n1", "until leader == n1 within 2s", "settle",
           "hold n1->n2 MsgApp", "hold n1->n3 MsgApp", "hold n1->n4 MsgApp", "hold n1->n5 MsgApp",
           "repeat 4 put key% value --via=n1 &", "run 20ms"});
  std::vector<Item> badges;
  for (const Item& item : draw().items) {
    if (item.ref.kind == Ref::Kind::Message && item.name.find("held") != std::string::npos)
      badges.push_back(item);
  }
  ASSERT_EQ(badges.size(), 4U);
  for (const Item& badge : badges) {
    EXPECT_TRUE(badge.name.starts_with("4 held between n1 and ")) << badge.name;
    EXPECT_LT(badge.area.width(), 48);
  }
  // Selecting the badge shows its first message in full.
  const Picture& selected = draw(badges.front().ref);
  EXPECT_GT(std::ranges::find(selected.items, badges.front().ref, &Item::ref)->area.width(), 80);
}

TEST_F(StageParts, ALearnerIsASquareAndStaysOneWhileItIsDown) {
  perform({"settle", "member add n4 --learner --peer-urls=http://127.0.0.1:42380", "join n4",
           "settle"});
  const Picture& up = draw();
  EXPECT_TRUE(names(up, u"n4, learner in term 2"_s)) << up.text_twin();
  ASSERT_EQ(shapes_of(u"n4 body"_s).size(), 1U);
  EXPECT_EQ(shapes_of(u"n4 body"_s)[0].kind, Shape::Kind::Round);
  EXPECT_EQ(shapes_of(u"n1 body"_s)[0].kind, Shape::Kind::Ellipse);
  perform({"crash n4"});
  draw();
  EXPECT_EQ(shapes_of(u"n4 body"_s)[0].kind, Shape::Kind::Round);
  EXPECT_TRUE(shapes_of(u"n4 body"_s)[0].dashed);
}

TEST_F(StageParts, ALeaderHasASecondRingAndAFollowerTheTimeThatIsLeft) {
  perform({"settle"});
  draw();
  for (std::uint32_t no = 1; no <= 3; ++no) {
    const bool leads = world().member(no).running().raft.is_leader();
    const std::vector<Shape> ring = shapes_of(u"n%1 ring"_s.arg(no));
    ASSERT_EQ(ring.size(), leads ? 1U : 2U);
    EXPECT_EQ(ring.back().kind, leads ? Shape::Kind::Ellipse : Shape::Kind::Arc);
    EXPECT_TRUE(leads || (ring.back().share > 0 && ring.back().share < 1));
  }
}

TEST_F(StageParts, ADownMemberIsDashedAndHasNoColour) {
  perform({"settle", "crash n2"});
  EXPECT_TRUE(names(draw(), u"n2, down"_s));
  const Shape body = shapes_of(u"n2 body"_s)[0];
  EXPECT_TRUE(body.dashed);
  EXPECT_EQ(body.fill, Color::Faint);
  EXPECT_TRUE(shapes_of(u"n2 ring"_s).empty());
}

TEST_F(StageParts, ARemovedMemberHasLeft) {
  perform({"settle", "put a 1", "settle"});
  const std::uint32_t gone = world().member(1).running().raft.is_leader() ? 2 : 1;
  const std::uint64_t id = world().member(gone).running().raft.id().value();
  perform("member remove " + QString::number(id, 16).toStdString());
  perform({"run 3s"});
  const Picture& after = draw();
  const Ref ref{.kind = Ref::Kind::Member, .member = gone};
  EXPECT_EQ(std::ranges::count(after.items, ref, &Item::ref), 0) << after.text_twin();
  EXPECT_TRUE(shapes_of(u"n%1 body"_s.arg(gone)).empty());
  EXPECT_TRUE(names(after, u"n3, "_s));
}

TEST_F(StageParts, WhatIsChosenHasAHalo) {
  perform({"settle"});
  draw({.kind = Ref::Kind::Member, .member = 2});
  ASSERT_EQ(shapes_of(u"n2 chosen"_s).size(), 1U);
  EXPECT_EQ(shapes_of(u"n2 chosen"_s)[0].pen, Color::Accent);
  EXPECT_TRUE(shapes_of(u"n1 chosen"_s).empty());
}

// -- logs

TEST_F(StageParts, ALogOfMoreThanEightEntriesIsFolded) {
  perform({"settle", "repeat 4 put k %", "settle"});
  draw();
  EXPECT_TRUE(shapes_of(u"n1 fold"_s).empty()) << "eight fit";
  perform({"repeat 90 put k %", "settle"});
  const Picture& folded = draw();
  ASSERT_EQ(words_of(u"n1 fold"_s).size(), 1);
  const QString first = words_of(u"n1 fold"_s)[0];
  EXPECT_TRUE(first.startsWith(u"1-"_s)) << first.toStdString();
  const int last_folded = first.mid(2).toInt();
  EXPECT_TRUE(shapes_of(u"n1 entry %1"_s.arg(last_folded)).empty());
  EXPECT_FALSE(shapes_of(u"n1 entry %1"_s.arg(last_folded + 1)).empty());
  EXPECT_FALSE(shapes_of(u"n1 entry 98"_s).empty());
  EXPECT_TRUE(names(folded, u"entries %1 of n1"_s.arg(first)));
}

TEST_F(StageParts, AnEntryIsSolidOnDiskAndDashedInMemory) {
  perform({"settle", "put a 1 &", "until leader.last > leader.durable within 1s"});
  draw();
  std::uint32_t leader = 1;
  while (!world().member(leader).running().raft.is_leader()) ++leader;
  const auto is_dashed = [&](int entry) {
    return std::ranges::any_of(shapes_of(u"n%1 entry %2"_s.arg(leader).arg(entry)), &Shape::dashed);
  };
  EXPECT_FALSE(is_dashed(4));
  EXPECT_TRUE(is_dashed(5));
  EXPECT_TRUE(words_of(u"legend"_s).contains(u"in memory only"_s));
}

// -- messages and links

TEST_F(StageParts, MoreThanTwoMessagesOnALinkAreTheFirstAndTheirNumber) {
  perform({"settle", "hold n1->n2", "hold n3->n2", "repeat 5 put k % &", "run 30ms"});
  const Picture& held = draw();
  const auto more = std::ranges::find_if(
      held.parts, [](const ShapeGroup& part) { return part.name.starts_with("more "); });
  ASSERT_NE(more, held.parts.end()) << held.text_twin();
  const QStringList words = words_of(q(more->name));
  ASSERT_EQ(words.size(), 1);
  EXPECT_TRUE(words[0].startsWith(u"+"_s) && words[0].mid(1).toInt() >= 2)
      << words[0].toStdString();
  EXPECT_TRUE(names(held, u"%1 more between"_s.arg(words[0].mid(1))));
}

// The arrow points from who may still send.
TEST_F(StageParts, ACutLinkHasScissorsAndOneThatCarriesOneWayAnArrow) {
  perform({"settle", "cut n1<->n2"});
  draw();
  const auto sign = [&](const QString& link) {
    for (const Shape& shape : shapes_of(link)) {
      if (shape.kind == Shape::Kind::Icon) return shape;
    }
    return Shape{};
  };
  EXPECT_EQ(sign(u"link n1 n2"_s).icon, Icon::Scissors);
  EXPECT_EQ(sign(u"link n1 n3"_s).icon, Icon::None);
  perform({"heal", "cut n2->n3"});
  const Picture& half = draw();
  EXPECT_TRUE(names(half, u"n2 can't send to n3"_s)) << half.text_twin();
  const Shape arrow = sign(u"link n2 n3"_s);
  ASSERT_EQ(arrow.icon, Icon::Hand);
  const QPointF from = q(shapes_of(u"n3 body"_s)[0].at.centre());
  const QPointF to = q(shapes_of(u"n2 body"_s)[0].at.centre());
  const double turned = std::remainder(arrow.angle + QLineF(from, to).angle(), 360);
  EXPECT_NEAR(turned, 0, 0.5);
}

// -- watchers

TEST_F(StageParts, WhoReadsTooSlowlyWaitsAsideWithItsQueue) {
  perform({"settle", "watch hello --client c2 --via n1 --name w1 --window=200 --frame=100",
           "watch /task/ --prefix --client c3 --via n1 --name w2", "settle", "pause w1",
           "repeat 160 put hello % &", "until any w in watches: w.pool == victim within 10s"});
  const Picture& groups = show(draw_watchers(scene()));
  EXPECT_TRUE(names(groups, u"victims: 1 watcher,"_s)) << groups.text_twin();
  EXPECT_TRUE(names(groups, u"channel 128/128"_s));
  EXPECT_TRUE(names(groups, u"Resume reading w1"_s));

  Scene elsewhere = scene();
  elsewhere.member = 2;
  const std::vector<Shape>& shapes = show(draw_watchers(elsewhere)).shapes;
  EXPECT_TRUE(std::ranges::any_of(
      shapes, [](const Shape& one) { return one.words == "n1 has 2 watchers."; }));
}

// -- votes

TEST_F(StageParts, AVoteIsATickACrossOrADashedCircle) {
  perform({"campaign n1", "campaign n2", "campaign n3"});
  std::set<std::pair<bool, Color>> seen;  // dashed, colour
  for (int step = 0; step < 200 && seen.size() < 3; ++step) {
    perform({"step"});
    const Picture& now = draw();
    for (const ShapeGroup& part : now.parts) {
      if (!q(part.name).contains(u" vote n"_s)) continue;
      for (const Shape& shape : shapes_of(q(part.name))) {
        if (shape.kind == Shape::Kind::Ellipse) seen.emplace(shape.dashed, shape.pen);
      }
    }
  }
  EXPECT_TRUE(seen.contains({false, Color::Good})) << "yes";
  EXPECT_TRUE(seen.contains({false, Color::Bad})) << "no";
  EXPECT_TRUE(seen.contains({true, Color::Muted})) << "not yet";
}

}  // namespace
}  // namespace orrery::gui
