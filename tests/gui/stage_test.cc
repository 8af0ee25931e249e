// Tests the Cluster view with real fonts in a real panel: no text overlaps, and clicks and animation work.
#include <cmath>
#include <memory>
#include <set>

#include <QAccessible>
#include <QtCore/QAbstractAnimation>
#include <QtTest>
#include <gtest/gtest.h>

#include "gui/qt/paint/font_measurer.h"
#include "gui/qt/panels/picture_panel.h"
#include "gui/scene/views/views.h"
#include "tests/gui/application.h"
#include "tests/gui/readable.h"
#include "tests/gui/words.h"
#include "tests/sim/cluster.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;
using sim::World;
using namespace sim::testing;
using sim::testing::put;

Scene scene_at(const World& now, const World& before, int percent = 100,
               QSizeF viewport_size = QSizeF(952, 456)) {
  testing::application();
  Scene out{.now = now,
            .before = before,
            .viewport_size = plain(viewport_size),
            .visible = plain(QRectF(QPointF(), viewport_size))};
  out.metrics = Theme(Theme::Mode::Light, percent).metrics();
  return out;
}

World with_members(std::uint32_t count) {
  sim::WorldConfig config;
  config.members = count;
  return World(config);
}

bool has_message(const World& world, raftpb::MessageType type) {
  for (const auto& [channel, state] : world.network().channels()) {
    for (const sim::InFlight& in_flight : state.queue) {
      const auto* message = get_if<raftpb::Message>(&in_flight.payload);
      if (message != nullptr && message->type == type) return true;
    }
  }
  return false;
}

World with_a_put_on_its_way() {
  World world = elected();
  EXPECT_TRUE(world.perform(put("hello", "world1")));
  EXPECT_TRUE(run_until(world, [](const World& w) { return answered(w) && caught_up(w); }));
  EXPECT_TRUE(world.perform(put("hello", "world2")));
  EXPECT_TRUE(
      run_until(world, [](const World& w) { return has_message(w, raftpb::MessageType::App); }));
  return world;
}

// -- words on words

TEST(ClusterPanel, NoLabelsOverlapAtAnySize) {
  std::vector<World> worlds{with_a_put_on_its_way()};
  World cut = with_a_put_on_its_way();
  for (const std::uint32_t other : {1U, 2U}) {
    ASSERT_TRUE(cut.perform(sim::Cut{server::member_address(3), server::member_address(other)}));
    ASSERT_TRUE(cut.perform(sim::Cut{server::member_address(other), server::member_address(3)}));
  }
  ASSERT_TRUE(run_until(cut, [](const World& w) { return w.now() > seconds(6); }));
  worlds.push_back(cut);
  for (const std::uint32_t members : {1U, 2U, 4U, 5U, 6U, 7U}) {
    World voting = with_members(members);
    ASSERT_TRUE(run_until(voting, [&](const World& w) {
      return members == 1 ? leader_of(w) != 0 : has_message(w, raftpb::MessageType::VoteResp);
    }));
    worlds.push_back(voting);
    ASSERT_TRUE(
        run_until(voting, [](const World& w) { return leader_of(w) != 0 && caught_up(w); }));
    ASSERT_TRUE(voting.perform(put("hello", "world", 1, 1)));
    ASSERT_TRUE(voting.perform(get("hello", 2, 1)));
    for (int step = 0; step < 14; ++step) ASSERT_TRUE(voting.perform(*voting.next()));
    worlds.push_back(voting);
  }
  for (std::size_t i = 0; i < worlds.size(); ++i) {
    for (const int percent : {80, 100, 150, 200}) {
      for (const QSizeF viewport_size : {QSizeF(952, 456), QSizeF(1280, 456), QSizeF(696, 356)}) {
        SCOPED_TRACE(::testing::Message() << "world " << i << ", " << percent << " %, "
                                          << viewport_size.width() << " wide");
        testing::expect_readable(
            draw_cluster(scene_at(worlds[i], worlds[i], percent, viewport_size)), percent);
      }
    }
  }
}

// -- what it says

TEST(ClusterPanel, AScreenReaderGetsMembersThenClientsThenMessagesThenLinks) {
  testing::application();
  Session session;
  for (const char* line : {"settle", "put hello world1 &", "step 9"}) {
    ASSERT_TRUE(session.execute(QString::fromLatin1(line)));
  }
  const Theme theme;
  PicturePanel panel(
      &session, &theme, [](const Session&, const Scene& scene) { return draw_cluster(scene); },
      nullptr);
  panel.resize(952, 456);
  QAccessibleInterface* accessible = QAccessible::queryAccessibleInterface(&panel);
  ASSERT_NE(accessible, nullptr);
  ASSERT_GT(accessible->childCount(), 10);
  const std::vector<QString> beginnings{
      u"n1, "_s,  u"entry 1 of n1"_s,   u"n2, "_s, u"n3, "_s, u"c1, client of"_s,
      u" to n"_s, u"reach each other"_s};
  std::size_t next = 0;
  for (int i = 0; i < accessible->childCount() && next < beginnings.size(); ++i) {
    const QString name = accessible->child(i)->text(QAccessible::Name);
    EXPECT_FALSE(name.isEmpty());
    if (name.contains(beginnings[next])) ++next;
  }
  EXPECT_EQ(next, beginnings.size()) << panel.picture().text_twin();
}

TEST(ClusterPanel, ASingleClickSelectsAnItemAndTakesNoStep) {
  testing::application();
  Session session;
  for (const char* line : {"settle", "put hello world1 &", "step 12"}) {
    ASSERT_TRUE(session.execute(QString::fromLatin1(line)));
  }
  const Theme theme;
  PicturePanel panel(
      &session, &theme, [](const Session&, const Scene& scene) { return draw_cluster(scene); },
      nullptr);
  panel.resize(952, 456);
  const std::size_t position = session.position();
  std::set<Ref::Kind> chosen;
  for (int y = 4; y < 456; y += 12) {
    for (int x = 4; x < 952; x += 12) {
      const QPointF at(x, y);
      QMouseEvent press(QEvent::MouseButtonPress, at, panel.mapToGlobal(at), Qt::LeftButton,
                        Qt::LeftButton, Qt::NoModifier);
      QApplication::sendEvent(panel.viewport(), &press);
      chosen.insert(session.selected().kind);
    }
  }
  EXPECT_EQ(session.position(), position);
  for (const Ref::Kind kind : {Ref::Kind::Member, Ref::Kind::Message, Ref::Kind::Entry,
                               Ref::Kind::Client, Ref::Kind::Link}) {
    EXPECT_TRUE(chosen.contains(kind)) << static_cast<int>(kind);
  }
}

// -- mouse and keyboard input

class StagePanel {
 public:
  explicit StagePanel(std::initializer_list<const char*> lines) {
    testing::application();
    for (const char* line : lines) EXPECT_TRUE(session_.execute(QString::fromLatin1(line))) << line;
    panel_ = std::make_unique<PicturePanel>(
        &session_, &theme_, [](const Session&, const Scene& scene) { return draw_cluster(scene); },
        nullptr);
    panel_->resize(952, 456);
    panel_->show();
    QTest::qWait(20);
  }

  Session& session() { return session_; }
  PicturePanel& panel() { return *panel_; }

  QPoint place_of(const Ref& ref) {
    const std::vector<Item>& items = panel_->picture().items;
    const auto item = std::ranges::find(items, ref, &Item::ref);
    if (item == items.end()) return {};
    return q(item->area.empty() ? item->along.centre() : item->area.centre()).toPoint();
  }

 private:
  Session session_;
  Theme theme_;
  std::unique_ptr<PicturePanel> panel_;
};

TEST(ClusterPanel, ADoubleClickOnACutLinkHealsOnlyThatLink) {
  StagePanel stage({"settle", "cut n1<->n2", "cut n2<->n3"});
  const auto is_cut = [&](std::uint32_t a, std::uint32_t b) {
    const sim::Network& network = stage.session().world().network();
    return network.is_cut(server::member_address(a), server::member_address(b)) &&
           network.is_cut(server::member_address(b), server::member_address(a));
  };
  ASSERT_TRUE(is_cut(1, 2) && is_cut(2, 3));
  const QPoint cut = stage.place_of({.kind = Ref::Kind::Link, .text = "n1->n2"});
  QTest::mouseClick(stage.panel().viewport(), Qt::LeftButton, Qt::NoModifier, cut);
  EXPECT_TRUE(is_cut(1, 2)) << "one click changes nothing";
  QTest::mouseDClick(stage.panel().viewport(), Qt::LeftButton, Qt::NoModifier, cut);
  EXPECT_FALSE(is_cut(1, 2));
  EXPECT_TRUE(is_cut(2, 3));
  const std::size_t position = stage.session().position();
  const QPoint whole = stage.place_of({.kind = Ref::Kind::Link, .text = "n1->n3"});
  QTest::mouseDClick(stage.panel().viewport(), Qt::LeftButton, Qt::NoModifier, whole);
  EXPECT_EQ(stage.session().position(), position)
      << "a whole link is not cut by a slip of the hand";
}

class PaintCounter : public QObject {
 public:
  bool eventFilter(QObject* /*watched*/, QEvent* event) override {
    if (event->type() == QEvent::Paint) ++count_;
    return false;
  }
  int count() const { return count_; }

 private:
  int count_ = 0;
};

// Replaces the wall clock of Qt's animations, so that a busy machine cannot skip their frames.
class AnimationClock : public QAnimationDriver {
 public:
  AnimationClock() { install(); }

  qint64 elapsed() const override { return elapsed_; }

  void pass(int millis) {
    constexpr int kFrameMillis = 20;
    for (int passed = 0; passed < millis; passed += kFrameMillis) {
      elapsed_ += kFrameMillis;
      if (isRunning()) advance();
      QTest::qWait(kFrameMillis);
    }
  }

 protected:
  void start() override {
    elapsed_ = 0;
    QAnimationDriver::start();
  }

 private:
  qint64 elapsed_ = 0;
};

TEST(ClusterPanel, RepaintsDuringAnAnimationAndNotAfterItEnds) {
  StagePanel stage({"settle", "put hello world1 &"});
  AnimationClock clock;
  stage.panel().set_motion(Motion::Moves);
  PaintCounter paints;
  stage.panel().viewport()->installEventFilter(&paints);
  ASSERT_TRUE(stage.session().execute(u"step 9"_s));
  clock.pass(400);
  EXPECT_GT(paints.count(), 2);
  const int at_rest = paints.count();
  clock.pass(300);
  EXPECT_EQ(paints.count(), at_rest);
}

TEST(ClusterPanel, AClickFinishesARunningAnimationAtOnce) {
  StagePanel stage({"settle", "put hello world1 &"});
  AnimationClock clock;
  stage.panel().set_motion(Motion::Moves);
  ASSERT_TRUE(stage.session().execute(u"step 9"_s));
  clock.pass(60);
  const QImage moving = stage.panel().viewport()->grab().toImage();
  QTest::mouseClick(stage.panel().viewport(), Qt::LeftButton, Qt::NoModifier, QPoint(940, 300));
  const QImage ended = stage.panel().viewport()->grab().toImage();
  clock.pass(400);
  EXPECT_NE(moving, ended);
  EXPECT_EQ(ended, stage.panel().viewport()->grab().toImage());
}

}  // namespace
}  // namespace orrery::gui
