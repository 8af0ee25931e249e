// Tests the start page's content and each of its entry points, by mouse and by keyboard.
#include <array>

#include <QTemporaryDir>
#include <QtTest>
#include <gtest/gtest.h>

#include "course/tracks.h"
#include "gui/qt/start_page/bug_gallery.h"
#include "gui/qt/start_page/start_figure.h"
#include "gui/qt/start_page/story_page.h"
#include "sim/world_lookups.h"
#include "tests/gui/hands.h"
#include "tests/gui/texts.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

using testing::WindowDriver;

QAbstractButton* start_button(WindowDriver& driver, const QString& label) {
  for (QAbstractButton* one : driver.window().start().findChildren<QAbstractButton*>()) {
    if (one->isVisible() && one->text().startsWith(label)) return one;
  }
  throw std::runtime_error("the start page has no button " + label.toStdString());
}

TEST(StartPage, NothingIsClippedOrOverlapsAtAnyWindowOrTextSize) {
  testing::application();
  Session session;
  const std::array records{
      Bookmarks{},
      Bookmarks{.lab = u"01-first-watch"_s,
                .done = {{u"01-first-watch"_s, 2}},
                .files = {u"/tmp/a-run-with-quite-a-long-name-that-says-it-all.orrery"_s,
                          u"/tmp/b"_s, u"/tmp/c.crank"_s, u"/tmp/d"_s}}};
  for (const int scale : {80, 100, 150, 200}) {
    const Theme theme(Theme::Mode::Light, scale);
    apply_theme(theme);
    MainWindow window(&session, theme);
    window.show();
    for (const QSize size : {QSize(1024, 700), QSize(1280, 800), QSize(1920, 1080)}) {
      for (const Bookmarks& record : records) {
        window.resize(size);
        window.start().show_record(record);
        WindowDriver::settle();
        const QWidget& page = *window.start().widget();
        EXPECT_EQ(window.size(), size);
        EXPECT_EQ(page.width(), window.start().viewport()->width());
        EXPECT_EQ(testing::find_text_problems(page).join(u"; "_s).toStdString(), "")
            << size.width() << "x" << size.height() << " at " << scale << " %";
      }
    }
  }
  apply_theme(Theme());
}

TEST(StartPage, IncreasingTheTextSizeTakesEffectImmediately) {
  WindowDriver driver;
  const QWidget& page = *driver.window().start().widget();
  const auto height = [&] { return page.findChild<QLabel*>()->fontMetrics().height(); };
  const int before = height();
  for (int i = 0; i < 5; ++i) driver.press(Qt::Key_Plus, Qt::ControlModifier);
  EXPECT_EQ(driver.window().theme().scale(), 150);
  EXPECT_GE(height(), before * 14 / 10);
  EXPECT_EQ(testing::find_text_problems(page).join(u"; "_s).toStdString(), "");
  driver.window().set_theme(Theme());
}

TEST(StartPage, FitsWithoutScrollingAtTheDefaultWindowSize) {
  WindowDriver driver;
  const StartPage& page = driver.window().start();
  EXPECT_LE(page.widget()->height(), page.viewport()->height());
}

TEST(StartPage, OneClickShowsEveryLabInTeachingOrderWithItsPrerequisites) {
  WindowDriver driver;
  driver.click(start_button(driver, u"All labs"_s));
  const std::vector<LabCard*>& cards = driver.window().start().labs();
  const std::vector<course::Lab> labs = course::in_teaching_order(course::all_labs());
  ASSERT_EQ(cards.size(), labs.size());
  for (std::size_t i = 0; i < labs.size(); ++i) {
    EXPECT_EQ(cards[i]->content().number, labs[i].number);
    EXPECT_FALSE(cards[i]->visibleRegion().isEmpty()) << labs[i].name;
  }
  EXPECT_TRUE(cards[1]->toolTip().endsWith(u"Take first: lab 1, Writes and watches"_s));
  EXPECT_EQ(testing::find_text_problems(*driver.window().start().widget()), QStringList());
  driver.press(Qt::Key_Escape);
  EXPECT_TRUE(driver.window().start().figure().isVisible());
}

TEST(StartPage, OneClickCrashesTheLeaderAndTheSliderRewindsIt) {
  WindowDriver driver;
  StartFigure& figure = driver.window().start().figure();
  const std::uint32_t leader = sim::leader_number(figure.timeline().world());

  driver.click(figure.cluster().member(leader));

  EXPECT_FALSE(figure.timeline().world().member(leader).up());
  const std::uint32_t next = sim::leader_number(figure.timeline().world());
  EXPECT_TRUE(figure.caption().startsWith(u"You crashed the leader. n%1 took over"_s.arg(next)))
      << figure.caption().toStdString();
  EXPECT_EQ(driver.session().position(), 0U) << "the open run is untouched";
  driver.click_at(figure.slider().mapTo(&driver.window(), QPoint(2, 20)));
  EXPECT_TRUE(figure.timeline().world().member(leader).up());
}

TEST(StartPage, TheKeyboardCrashesAndRestartsAMember) {
  WindowDriver driver;
  StartFigure& figure = driver.window().start().figure();
  figure.cluster().member(1)->setFocus();
  driver.press(Qt::Key_Return);
  EXPECT_TRUE(figure.caption().startsWith(u"You crashed"_s));
  driver.press(Qt::Key_Return);
  EXPECT_TRUE(figure.caption().startsWith(u"You restarted n1."_s));
}

TEST(StartPage, AClickIsPlayedEventByEventUpToItsCaption) {
  WindowDriver driver;
  driver.window().set_motion(Motion::Moves);
  StartFigure& figure = driver.window().start().figure();
  driver.click(start_button(driver, u"Write a key"_s));
  EXPECT_FALSE(figure.timeline().at_tip());
  EXPECT_TRUE(QTest::qWaitFor([&] { return figure.timeline().at_tip(); }, 60'000));
  EXPECT_TRUE(figure.caption().startsWith(u"You wrote"_s));
}

TEST(StartPage, TheDebuggerContinuesTheFiguresRun) {
  WindowDriver driver;
  driver.click(start_button(driver, u"Crash the leader"_s));
  driver.click(start_button(driver, u"Continue this run"_s));
  EXPECT_EQ(driver.window().view(), WindowView::Overview);
  EXPECT_EQ(driver.world().digest(), driver.window().start().figure().timeline().world().digest());
}

TEST(StartPage, AFeaturedBugOpensWithItsViolationAndAllBugsLeadsToTheGallery) {
  WindowDriver driver;
  driver.click(start_button(driver, u"The corruption that hid"_s));
  ASSERT_EQ(driver.window().view(), WindowView::BugStory);
  driver.click(driver.window().pages().story().debugger());
  EXPECT_NE(driver.window().view(), WindowView::BugStory);
  EXPECT_TRUE(
      driver.session().execute(u"expect violations > 0 and n3.auth_revision > n1.auth_revision"_s));
  driver.window().show_view(WindowView::Start);
  WindowDriver::settle();
  driver.click(start_button(driver, u"All bugs"_s));
  EXPECT_EQ(driver.window().view(), WindowView::Symptoms);
  EXPECT_TRUE(driver.window().pages().gallery().query()->hasFocus());
}

TEST(StartPage, ExploreOpensInMotionAndTheFirstCommandFollowsTheWholeExample) {
  WindowDriver driver;
  driver.window().set_motion(Motion::Moves);
  driver.click(start_button(driver, u"Explore a cluster"_s));
  EXPECT_TRUE(driver.window().player().is_playing());
  EXPECT_FALSE(driver.session().timeline().at_tip());
  driver.press(Qt::Key_Shift);
  EXPECT_TRUE(driver.sentence().contains(u"web-1"_s)) << driver.sentence().toStdString();
  driver.enter(u"put a 1"_s);
  EXPECT_EQ(driver.session().branches().size(), 1U);
  EXPECT_TRUE(driver.session().execute(u"expect leader.exists(\"a\")"_s));
}

TEST(StartPage, PauseStopsTheOpeningReplayAndDoesNotPlayOn) {
  WindowDriver driver;
  driver.window().set_motion(Motion::Moves);
  driver.click(start_button(driver, u"Explore a cluster"_s));
  ASSERT_TRUE(driver.window().player().is_playing());
  driver.click(driver.window().tools().play());
  EXPECT_FALSE(driver.window().player().is_playing());
  EXPECT_FALSE(driver.session().has_unsaved());
}

TEST(StartPage, TheContinueButtonResumesTheLabAtTheNextUnfinishedPart) {
  WindowDriver driver;
  StartPage& page = driver.window().start();
  EXPECT_TRUE(page.invitations()[0]->text().startsWith(u"Start the first lab"_s));
  page.show_record({.lab = u"01-first-watch"_s, .done = {{u"01-first-watch"_s, 2}}, .files = {}});
  EXPECT_EQ(page.invitations()[0]->text(), u"Continue: Writes and watches, part 3"_s);
  driver.press(Qt::Key_Return);
  EXPECT_EQ(driver.window().view(), WindowView::Overview);
  EXPECT_EQ(driver.session().lab().title, u"01-first-watch"_s);
  EXPECT_EQ(driver.session().lab().part(), 2U);
}

TEST(StartPage, TheContinueButtonOffersTheNextLabAfterAFinishedOne) {
  WindowDriver driver;
  StartPage& page = driver.window().start();
  const std::size_t parts = shelf_labs()[0].parts;
  page.show_record(
      {.lab = shelf_labs()[0].folder, .done = {{shelf_labs()[0].folder, parts}}, .files = {}});
  EXPECT_EQ(page.invitations()[0]->text(), u"Continue: Crashes and partitions, part 1"_s);
}

TEST(StartPage, ALabIsOpenedByTheNumberOnItsCard) {
  WindowDriver driver;
  driver.press(Qt::Key_8);
  EXPECT_EQ(driver.session().lab().number, 8);
  driver.window().show_view(WindowView::Start);
  driver.press(Qt::Key_1);
  EXPECT_EQ(driver.window().view(), WindowView::Start) << "it could become 17";
  driver.press(Qt::Key_7);
  EXPECT_EQ(driver.session().lab().number, 17);
  driver.window().show_view(WindowView::Start);
  driver.press(Qt::Key_1);
  EXPECT_TRUE(QTest::qWaitFor([&] { return driver.session().lab().number == 1; }));
}

TEST(StartPage, ARecentFileReopensAndAMissingOneIsDropped) {
  WindowDriver driver;
  const QTemporaryDir folder;
  const QString run = folder.filePath(u"a.orrery"_s);
  driver.session().execute(u"step 20"_s);
  ASSERT_TRUE(driver.session().execute(u"save "_s + run));
  ASSERT_TRUE(driver.window().open(run));
  driver.session().files().begin_again();
  driver.window().show_view(WindowView::Start);
  WindowDriver::settle();
  const std::vector<Button*>& recent = driver.window().start().recent_files();
  ASSERT_EQ(recent.size(), 1U);
  EXPECT_EQ(recent[0]->text(), u"a.orrery"_s);
  driver.click(recent[0]);
  EXPECT_EQ(driver.window().view(), WindowView::Overview);
  EXPECT_EQ(driver.session().position(), 20U);

  // Gone: it says so, and is offered no longer.
  QFile::remove(run);
  EXPECT_FALSE(driver.window().open(run));
  EXPECT_TRUE(recent.empty());
}

TEST(StartPage, F1StartsTheGuidedTourAndEscapeClosesIt) {
  WindowDriver driver;
  driver.press(Qt::Key_F1);
  EXPECT_TRUE(driver.window().tour().isVisible());
  EXPECT_TRUE(driver.window().tour().text().startsWith(u"Start a guided lab"_s));
  driver.press(Qt::Key_Escape);
  EXPECT_FALSE(driver.window().tour().isVisible());
}

}  // namespace
}  // namespace orrery::gui
