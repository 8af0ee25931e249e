// Edits a scenario and uses its map with a mouse and a keyboard, on a laptop's screen.
#include <QClipboard>
#include <QDialog>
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
  ConsolePanel& console() { return *user.window().shell().console(); }
  void enter(const char* line) {
    user.enter(QString::fromUtf8(line));
    wait();
  }
  // Where each row is.
  std::vector<double> row_tops() {
    std::vector<double> out;
    for (const Item& item : panel("scenario").picture().items) {
      if (!item.drag.empty()) out.push_back(item.area.top());
    }
    return out;
  }
  std::string script() { return user.session().scenario_panels().script(); }

  WindowDriver user{QSize(1366, 768)};
};

TEST_F(ScenarioByHand, TheErrorOfARefusedLineCoversNothingOfThePanel) {
  enter("as agent: get a");
  const QWidget& card = *console().line()->card();
  ASSERT_TRUE(card.isVisible());
  const PicturePanel& lines = panel("scenario");
  EXPECT_GE(card.mapToGlobal(QPoint()).x(), lines.mapToGlobal(lines.rect().topRight()).x());
}

TEST_F(ScenarioByHand, ChangesMovesPastesAndDeletesLines) {
  click("scenario", "1. cluster 3");
  click("scenario", "Edit this line");
  auto* form = user.window().findChild<QDialog*>();
  ASSERT_NE(form, nullptr);
  EXPECT_EQ(form->windowTitle().toStdString(), "Line 1: New cluster");
  form->findChild<QLineEdit*>(QStringLiteral("size"))->setText(QStringLiteral("5"));
  QTest::keyClick(form, Qt::Key_Return);
  wait();
  EXPECT_EQ(user.world().member_count(), 5U);
  drag(place_of("scenario", "5. get a"), place_of("scenario", "3. put a 1"));
  EXPECT_EQ(script(), "cluster 5\nsettle\nget a\nput a 1\nrun 3s\n");
  user.press(Qt::Key_Delete);
  QApplication::clipboard()->setText(QStringLiteral("$ etcdctl put b 2\nOK\n$ sleep 1"));
  user.press(Qt::Key_V, Qt::ControlModifier);
  EXPECT_THAT(script(),
              ::testing::MatchesRegex(
                  "cluster 5\nsettle\nput a 1\nrun 3s\n.*put b 2\nexpect pasted \"OK\"\nrun 1s\n"));
  for (int i = 0; i < 4; ++i) user.press(Qt::Key_Z, Qt::ControlModifier);
  EXPECT_EQ(script(), "cluster 3\nsettle\nput a 1\nrun 3s\nget a\n");
}

TEST_F(ScenarioByHand, ItsLastRowIsTheOnlyPromptAndKeepsTheCaret) {
  PromptLine* line = console().line();
  const QRect lines(panel("scenario").mapToGlobal(QPoint()), panel("scenario").size());
  EXPECT_TRUE(lines.contains(QRect(line->mapToGlobal(QPoint()), line->size())));
  EXPECT_TRUE(panel("scenario").picture().fields.empty());
  EXPECT_FALSE(console().isVisible());

  user.click(line);
  QTest::keyClicks(line, QStringLiteral("crash n1"));
  ASSERT_TRUE(line->card()->has_rows());
  user.press(Qt::Key_Tab);
  user.press(Qt::Key_Return);
  enter("txn if value(\"a\") = \"1\" then put a 2 else get a");
  EXPECT_THAT(script(), ::testing::HasSubstr("get a\ncrash n1 for 2s\ntxn"));
  EXPECT_FALSE(console().shows_transcript());
  enter("isolate n1");
  EXPECT_THAT(line->card()->message().toStdString(), ::testing::HasSubstr("partition n1"));
  enter("show members");
  EXPECT_TRUE(console().shows_transcript());
  EXPECT_TRUE(line->hasFocus());

  user.window().show_view(WindowView::Source);
  wait();
  EXPECT_TRUE(line->isVisible());
  EXPECT_FALSE(console().is_in_scenario());
}

TEST_F(ScenarioByHand, ALineGoesToTheEndUnlessTheUserHasSteppedBack) {
  click("scenario", "3. put a 1");
  enter("put b 1");
  EXPECT_EQ(script(), "cluster 3\nsettle\nput a 1\nrun 3s\nget a\nput b 1\n");
  EXPECT_EQ(user.session().branches().size(), 1U);
  user.press(Qt::Key_Left);
  EXPECT_TRUE(console().line()->placeholderText().contains(u"Branch"));
  enter("crash n2");
  EXPECT_EQ(user.session().branches().size(), 2U);
}

TEST_F(ScenarioByHand, APasteThatThePromptRefusesIsFixedInTheRows) {
  user.click(console().line());
  QApplication::clipboard()->setText(QStringLiteral("$ etcdctl put b 2\n$ etcdctl gte b"));
  user.press(Qt::Key_V, Qt::ControlModifier);
  user.press(Qt::Key_Return);
  wait();
  user.type(QStringLiteral("get b"));
  EXPECT_THAT(script(), ::testing::EndsWith("put b 2\nget b\n"));
}

TEST_F(ScenarioByHand, AClickMovesNoRowAndUncoversNoControl) {
  const std::vector<double> tops = row_tops();
  const auto controls = [&] {
    return std::ranges::count_if(panel("scenario").picture().items, [&](const Item& item) {
      return item.area.top() < tops.back() + 60;
    });
  };
  const auto count = controls();
  for (const char* row : {"2. settle", "5. get a", "1. cluster", "3. put a 1"}) {
    click("scenario", row);
    EXPECT_EQ(row_tops(), tops) << row;
    EXPECT_EQ(controls(), count) << row;
  }
}

TEST_F(ScenarioByHand, IsEditedByKeysAlone) {
  panel("scenario").setFocus();
  user.press(Qt::Key_Tab);
  ASSERT_TRUE(console().line()->hasFocus());
  user.press(Qt::Key_Up, Qt::ControlModifier);
  user.press(Qt::Key_Up, Qt::ControlModifier | Qt::ShiftModifier);
  user.press(Qt::Key_Up, Qt::ControlModifier);
  user.press(Qt::Key_F2);
  wait();
  user.press(Qt::Key_Tab);  // from the key to the value
  user.type(QStringLiteral("2"));
  user.press(Qt::Key_F2, Qt::ShiftModifier);
  user.type(QStringLiteral("del b"));
  const std::string edited = "cluster 3\nsettle\nput a 2\ndel b\nget a\nrun 3s\n";
  EXPECT_EQ(script(), edited);
  user.press(Qt::Key_Z, Qt::ControlModifier);
  EXPECT_NE(script(), edited);
  user.press(Qt::Key_Z, Qt::ControlModifier | Qt::ShiftModifier);
  EXPECT_EQ(script(), edited);

  console().line()->setFocus();
  user.press(Qt::Key_F6);
  user.press(Qt::Key_F6, Qt::ShiftModifier);
  EXPECT_TRUE(console().line()->hasFocus());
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
  click("scenario", "Why this result of line 4?");
  EXPECT_THAT(panel("why").picture().text_twin(), ::testing::HasSubstr("put"));
}

}  // namespace
}  // namespace orrery::gui::testing
