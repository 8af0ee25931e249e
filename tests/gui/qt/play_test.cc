// Tests the Play button, armed crashes and the Lecture layout in the real window. The tests give Play its ticks, so
// that none of them waits.
#include "sim/world_lookups.h"
#include "tests/gui/qt/workspace_fixture.h"

namespace orrery::gui {
namespace {

class PlayButton : public Workspace {
 protected:
  void SetUp() override {
    Workspace::SetUp();
    run({"until leader != none", "settle"});
  }

  Player& player() { return window().player(); }

  Button* button_named(const QString& label) {
    for (QAbstractButton* one : shell().findChildren<QAbstractButton*>()) {
      if (one->isVisible() && one->text() == label) return dynamic_cast<Button*>(one);
    }
    return nullptr;
  }

  void arm_crash_of_n2() {
    open_form(u"crash"_s);
    set(u"member"_s, u"n2"_s);
    set(u"point"_s, u"saves and sends"_s);
    set(u"raft"_s, u"Before the WAL fsync"_s);
    submit();
  }
};

TEST_F(PlayButton, PlayGoesOnThroughACrashAndShowsTheElection) {
  Button* play = window().tools().play();
  const QRect place = play->geometry();
  click(play);
  EXPECT_EQ(play->text(), u"Pause"_s);
  EXPECT_EQ(play->geometry(), place);
  EXPECT_EQ(window().tools().continue_button()->text(), u"Continue"_s);
  open_form(u"crash"_s);
  const std::size_t seen = session().position();
  player().tick();
  EXPECT_EQ(session().position(), seen) << "the run waits for the form";
  submit();
  ASSERT_TRUE(player().is_playing());
  QSet<QString> headlines;
  for (int i = 0; i < 40 && sim::leader_number(user_.world()) == 0; ++i) {
    player().tick();
    user_.settle();
    headlines << user_.sentence();
  }
  EXPECT_NE(sim::leader_number(user_.world()), 0U);
  EXPECT_GE(headlines.size(), 4);
  click(play);
  EXPECT_FALSE(player().is_playing());
  EXPECT_EQ(play->text(), u"Play"_s);
}

TEST_F(PlayButton, ARequestDuringPlayIsPlayedAndSteppingPauses) {
  click(window().tools().play());
  open_form(u"put"_s);
  EXPECT_TRUE(form()->preview().endsWith(u" &"_s));
  submit();
  EXPECT_TRUE(player().is_playing());
  click(window().tools().back());
  EXPECT_FALSE(player().is_playing());
  open_form(u"put"_s);
  EXPECT_FALSE(form()->preview().endsWith(u" &"_s));
}

TEST_F(PlayButton, TheSpeedIsShownBesideItAndFollowsItsMenuAndKeys) {
  Button* speed = window().tools().speed();
  EXPECT_EQ(speed->text(), u"1\u00d7"_s);
  click(speed);
  user_.choose(u"4\u00d7"_s);
  EXPECT_EQ(speed->text(), u"4\u00d7"_s);
  user_.press(Qt::Key_BracketLeft, Qt::ControlModifier);
  EXPECT_EQ(speed->text(), u"2\u00d7"_s);
  EXPECT_EQ(kPlaySpeeds.at(static_cast<std::size_t>(player().speed())).percent, 200);
}

TEST_F(PlayButton, ACrashAtAPointWaitsVisiblyUntilAPutReachesIt) {
  const QString notice = u"n2 will crash before the WAL fsync"_s;
  const Nanos before = user_.world().now();
  arm_crash_of_n2();
  EXPECT_EQ(user_.world().now(), before);
  ASSERT_NE(button_named(notice), nullptr);
  click(button_named(u"Send a put"_s));
  EXPECT_TRUE(user_.sentence().startsWith(u"n2 crashes and loses entry"_s))
      << user_.sentence().toStdString();
  EXPECT_EQ(button_named(notice), nullptr);
  user_.press(Qt::Key_Z, Qt::ControlModifier);
  EXPECT_NE(button_named(notice), nullptr);
}

TEST_F(PlayButton, AnArmedCrashCanBeCanceledAndWaitingForItInVainChangesNothing) {
  arm_crash_of_n2();
  const std::size_t length = session().branch().length();
  click(button_named(u"n2 will crash before the WAL fsync"_s));
  EXPECT_TRUE(shell().console()->summary().startsWith(u"The run is unchanged"_s));
  EXPECT_EQ(session().branch().length(), length);
  click(button_named(u"Cancel"_s));
  run({"put a 1", "settle", "expect n2.status == up"});
}

TEST_F(PlayButton, AFormThatFailsLeavesTheRunAsItWas) {
  run({"crash n1", "crash n2"});
  const std::size_t length = session().branch().length();
  open_form(u"compact"_s);
  set(u"point"_s, u"compactAfterCommitScheduledCompact"_s);
  QTest::mouseClick(form()->submit_button(), Qt::LeftButton);
  user_.settle();
  ASSERT_NE(form(), nullptr);
  EXPECT_TRUE(form()->error().contains(u"did not reach"_s)) << form()->error().toStdString();
  EXPECT_EQ(session().branch().length(), length);
}

TEST(LectureOnALaptop, ThePictureHasTwoThirdsOfTheScreenAndTheConsoleComesWhenUsed) {
  testing::WindowDriver user(QSize(1366, 736));  // maximized, below its title bar
  user.session().execute(u"put a 1"_s);
  user.press(Qt::Key_6, Qt::ControlModifier);
  WindowShell& shell = user.window().shell();
  const QSize picture = shell.cluster()->viewport()->size();
  EXPECT_GE(picture.width() * picture.height(), 1366 * 768 * 2 / 3)
      << picture.width() << "x" << picture.height();
  EXPECT_TRUE(user.window().tools().play()->isVisible());
  EXPECT_TRUE(user.window().tools().speed()->isVisible());
  EXPECT_FALSE(user.session().attempt(u"restart n1"_s));
  user.settle();
  EXPECT_FALSE(user.window().notices().visibleRegion().isEmpty()) << "errors still show";
  user.enter(u"crash n2"_s);
  EXPECT_FALSE(user.world().member(2).up());
  EXPECT_TRUE(shell.console()->isVisible());
  user.press(Qt::Key_Escape);
  EXPECT_FALSE(shell.console()->isVisible());
  user.press(Qt::Key_Escape);
  EXPECT_TRUE(user.window().menuBar()->isVisible());
  EXPECT_TRUE(shell.console()->line()->isVisible() && shell.timeline()->isVisible());
}

}  // namespace
}  // namespace orrery::gui
