// Edits a scenario and uses its map with a mouse and a keyboard, on a laptop's screen.
#include <QClipboard>
#include <QLineEdit>
#include <gmock/gmock.h>

#include "gui/session/scenario_panels.h"
#include "tests/gui/hands.h"

namespace orrery::gui::testing {
namespace {

class ScenarioByHand : public ::testing::Test {
 protected:
  ScenarioByHand() {
    for (const char* line : {"cluster 3", "settle", "put a 1", "run 3s", "get a"})
      user.session().execute(QString::fromUtf8(line));
    user.window().show_view(WindowView::Debugger);
    wait();
  }

  void wait() {
    WindowDriver::settle();
    while (user.session().scenario_panels().has_work()) WindowDriver::settle();
  }
  PicturePanel& panel(const char* name) {
    return *qobject_cast<PicturePanel*>(user.window().shell().panel(QString::fromUtf8(name)));
  }
  QPoint place_of(const char* name, const std::string& words) {
    PicturePanel& in = panel(name);
    EXPECT_TRUE(in.isVisible()) << name;
    for (const Item& item : in.picture().items) {
      if (item.name.find(words) == std::string::npos) continue;
      const Point near_top(item.area.centre().x(), item.area.top() + 9);
      return in.viewport()->mapTo(&user.window(), q(near_top).toPoint());
    }
    ADD_FAILURE() << words << " is not in\n" << in.picture().text_twin();
    return {};
  }
  void click(const char* name, const std::string& words) {
    user.click_at(place_of(name, words));
    wait();
  }
  void drag(QPoint from, QPoint to) {
    QWindow* window = user.window().windowHandle();
    QTest::mousePress(window, Qt::LeftButton, {}, from);
    for (int i = 1; i <= 4; ++i) QTest::mouseMove(window, from + (to - from) * i / 4);
    QTest::mouseRelease(window, Qt::LeftButton, {}, to);
    wait();
  }
  std::string script() { return user.session().scenario_panels().script(); }

  WindowDriver user{QSize(1366, 768)};
};

TEST_F(ScenarioByHand, ChangesMovesPastesAndDeletesLines) {
  click("scenario", "1. cluster 3");
  click("scenario", "Edit this line");
  user.type(QStringLiteral("cluster 5"));
  wait();
  EXPECT_EQ(user.world().member_count(), 5U);
  drag(place_of("scenario", "5. get a"), place_of("scenario", "3. put a 1"));
  EXPECT_EQ(script(), "cluster 5\nsettle\nget a\nput a 1\nrun 3s\n");
  user.press(Qt::Key_Delete);
  QApplication::clipboard()->setText(QStringLiteral("$ etcdctl put b 2\nOK\n$ sleep 1"));
  user.press(Qt::Key_V, Qt::ControlModifier);
  EXPECT_THAT(script(),
              ::testing::MatchesRegex("cluster 5\nsettle\nput a 1\nrun 3s\n.*put b 2\nrun 1s\n"));
  for (int i = 0; i < 4; ++i) user.press(Qt::Key_Z, Qt::ControlModifier);
  EXPECT_EQ(script(), "cluster 3\nsettle\nput a 1\nrun 3s\nget a\n");
}

TEST_F(ScenarioByHand, DragsAFaultAlongARowAndKeepsIt) {
  click("scenario", "3. put a 1");
  user.click(user.window().shell().headline()->outcomes());
  wait();
  drag(place_of("outcomes", "no effect"), place_of("outcomes", "takes effect"));
  user.press(Qt::Key_Shift);
  EXPECT_THAT(user.sentence().toStdString(), ::testing::HasSubstr("takes effect"));
  EXPECT_TRUE(panel("previews").isVisible());
  click("scenario", "Keep");
  EXPECT_THAT(script(), ::testing::ContainsRegex("settle\nwhen .* crash n1 for 2s\nput a 1\n"));
  user.press(Qt::Key_Escape);
  EXPECT_FALSE(panel("outcomes").isVisible());
  EXPECT_TRUE(panel("revisions").isVisible());
}

TEST_F(ScenarioByHand, FollowsAnEarlierRequestFromItsLine) {
  click("scenario", "3. put a 1");
  const std::size_t answered = user.session().position();
  click("scenario", "Follow this request");
  EXPECT_LT(user.session().position(), answered);
  EXPECT_TRUE(panel("source").isVisible());
  EXPECT_THAT(panel("source").picture().text_twin(), ::testing::HasSubstr("Follow the put of a"));
}

TEST_F(ScenarioByHand, FindsAnOutcomeFromTheMenu) {
  user.press(Qt::Key_F4, Qt::ShiftModifier);
  wait();
  click("outcomes", "Find an outcome");
  click("outcomes", "takes effect");
  click("scenario", "Why this result?");
  EXPECT_THAT(panel("why").picture().text_twin(), ::testing::HasSubstr("put"));
}

}  // namespace
}  // namespace orrery::gui::testing
