// Tests the start page's content and each of its entry points, by mouse and by keyboard.
#include <array>

#include <QTemporaryDir>
#include <QtTest>
#include <gtest/gtest.h>

#include "course/tracks.h"
#include "tests/gui/hands.h"
#include "tests/gui/texts.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

using testing::WindowDriver;

constexpr int kFrame = 100;  // units: milliseconds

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

TEST(StartPage, ShowsEveryLabInTeachingOrderWithItsPrerequisites) {
  WindowDriver driver;
  const std::vector<LabCard*>& cards = driver.window().start().labs();
  const std::vector<course::Lab> labs = course::in_teaching_order(course::all_labs());
  ASSERT_EQ(cards.size(), labs.size());
  for (std::size_t i = 0; i < labs.size(); ++i) {
    EXPECT_EQ(cards[i]->content().number, labs[i].number);
    EXPECT_FALSE(cards[i]->visibleRegion().isEmpty()) << labs[i].name;
  }
  EXPECT_TRUE(cards[1]->toolTip().endsWith(u"Take first: lab 1"_s));
}

TEST(StartPage, TheDemoStartsWithAnElectionAndKeepsItsVotesShownUntilTheNextOne) {
  StartPageDemo show;
  std::size_t elections = 1;
  std::size_t won = 0;
  Ballot last = show.ballot();
  EXPECT_NE(last.candidate, 0U);
  EXPECT_GE(last.yes(), 1U) << "it votes for itself";
  for (int lasted = kFrame; lasted < 40'000; lasted += kFrame) {
    show.go_on(kFrame);
    const Ballot& now = show.ballot();
    ASSERT_EQ(now.votes.size(), 3U);
    if (now.term != last.term) {
      ++elections;
    } else {
      EXPECT_EQ(now.candidate, last.candidate);
      EXPECT_GE(now.yes(), last.yes()) << "no vote is taken back";
    }
    if (now.won && !last.won) ++won;
    last = now;
    EXPECT_EQ(show.sentence().find("entry"), std::string::npos) << show.sentence();
  }
  EXPECT_GE(elections, 2U) << "the leader crashed";
  EXPECT_GE(won, 2U);
  show.go_on(kFrame);
  EXPECT_FALSE(show.ballot().won) << "it begins anew";
}

TEST(StartPage, TheContinueButtonResumesTheLabAtTheNextUnfinishedPart) {
  WindowDriver driver;
  StartPage& page = driver.window().start();
  EXPECT_EQ(page.invitations()[0]->text(), u"Start the first lab"_s);
  page.show_record({.lab = u"01-first-watch"_s, .done = {{u"01-first-watch"_s, 2}}, .files = {}});
  EXPECT_EQ(page.invitations()[0]->text(), u"Continue: lab 1, part 3"_s);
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
  EXPECT_EQ(page.invitations()[0]->text(), u"Continue: lab 2, part 1"_s);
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

TEST(StartPage, TheRecentCardReopensAFileStartsANewClusterAndDropsAMissingFile) {
  WindowDriver driver;
  const QTemporaryDir folder;
  const QString run = folder.filePath(u"a.orrery"_s);
  driver.session().execute(u"step 20"_s);
  ASSERT_TRUE(driver.session().execute(u"save "_s + run));
  ASSERT_TRUE(driver.window().open(run));
  driver.session().begin_again();
  driver.window().show_view(WindowView::Start);
  WindowDriver::settle();
  RecentCard& recent = driver.window().start().recent();
  ASSERT_EQ(recent.files().size(), 1U);
  EXPECT_EQ(recent.files()[0]->text(), u"a.orrery"_s);
  driver.click(recent.files()[0]);
  EXPECT_EQ(driver.window().view(), WindowView::Overview);
  EXPECT_EQ(driver.session().position(), 20U);

  driver.window().show_view(WindowView::Start);
  WindowDriver::settle();
  driver.click(recent.new_cluster());
  EXPECT_TRUE(driver.session().execute(u"expect leader != none and n1.watchers > 0"_s));
  driver.click(driver.window().tools().views()->part(0));

  // Gone: it says so, and is offered no longer.
  QFile::remove(run);
  EXPECT_FALSE(driver.window().open(run));
  EXPECT_TRUE(recent.files().empty());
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
