// Tests going from a symptom to its bug and playing it, by mouse and by keyboard.
#include "gui/qt/start_page/bug_gallery.h"

#include <QtTest>
#include <gtest/gtest.h>

#include "compat/bug_switches.h"
#include "course/faq.h"
#include "gui/qt/start_page/story_page.h"
#include "gui/session/explainer.h"
#include "tests/gui/hands.h"
#include "tests/gui/texts.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

using testing::WindowDriver;

class BugGalleryTest : public ::testing::Test {
 protected:
  BugGalleryTest() {
    driver_.window().show_view(WindowView::Symptoms);
    WindowDriver::settle();
  }

  BugGallery& gallery() { return driver_.window().pages().gallery(); }

  void search(const QString& query) {
    gallery().query()->clear();
    QTest::keyClicks(QApplication::focusWidget(), query);
    WindowDriver::settle();
  }

  WindowDriver driver_;
};

TEST_F(BugGalleryTest, ListsEverythingUnclippedAndTypingNarrowsIt) {
  EXPECT_EQ(gallery().hits().size(), course::bugs_and_questions().entries().size());
  EXPECT_EQ(testing::find_text_problems(*gallery().widget()).join(u"; "_s).toStdString(), "");
  search(u"19179"_s);
  ASSERT_EQ(gallery().hits().size(), 1U);
  EXPECT_EQ(gallery().hits().front()->accessibleName(), u"A watch that lost a delete"_s);
  search(u"xylophone"_s);
  EXPECT_TRUE(gallery().hits().empty());
  EXPECT_TRUE(gallery().heading().startsWith(u"Nothing matches"_s));
}

TEST_F(BugGalleryTest, ASecondBugHasItsOwnTitle) {
  search(u"19179"_s);
  driver_.click(gallery().hits().front());
  driver_.click(driver_.window().pages().story().debugger());
  driver_.window().show_view(WindowView::Symptoms);
  WindowDriver::settle();
  search(u"18667"_s);
  driver_.click(gallery().hits().front());
  EXPECT_TRUE(driver_.window().windowTitle().startsWith(u"A transaction fails on one member"_s))
      << driver_.window().windowTitle().toStdString();
}

TEST_F(BugGalleryTest, ABugOpensOnItsStoryAndTheDebuggerIsOneClickAway) {
  search(u"single member lost a write 3.5.4"_s);
  ASSERT_EQ(gallery().hits().front()->entry().issue, "#14370");
  driver_.click(gallery().hits().front());
  ASSERT_EQ(driver_.window().view(), WindowView::BugStory);
  EXPECT_EQ(driver_.session().position(), 0U) << "the story has its own runs";
  driver_.click(driver_.window().pages().story().debugger());
  EXPECT_GT(driver_.session().position(), 0U);
  EXPECT_FALSE(driver_.session().has_unsaved());
  EXPECT_TRUE(QTest::qWaitFor([&] {
    auto* banner = driver_.window().findChild<ViolationBanner*>();
    return banner != nullptr && banner->isVisible();
  }));
  Explainer& why = driver_.session().explainer();
  why.open();
  while (why.has_work()) why.advance();
  EXPECT_EQ(why.model().answer.bug, gallery().hits().front()->entry().row->name);
}

TEST_F(BugGalleryTest, AStorysStepsAreTakenByMouseAndKeysAndEscapeReturnsToTheGallery) {
  search(u"19179"_s);
  driver_.press(Qt::Key_Return);
  StoryPage& story = driver_.window().pages().story();
  ASSERT_EQ(story.steps().size(), 5U);
  EXPECT_EQ(testing::find_text_problems(*story.widget()).join(u"; "_s).toStdString(), "");
  driver_.press(Qt::Key_Right);
  EXPECT_TRUE(story.caption().contains(u"n1 crashes"_s));
  driver_.click(story.steps().back());
  driver_.press(Qt::Key_Right);
  EXPECT_TRUE(story.caption().contains(u"neither the deletion nor an error"_s));
  driver_.press(Qt::Key_0);
  EXPECT_TRUE(story.caption().startsWith(u"A client writes"_s));
  driver_.press(Qt::Key_Escape);
  EXPECT_EQ(driver_.window().view(), WindowView::Symptoms);
}

TEST_F(BugGalleryTest, EnterOpensTheBestMatchEvenIfItIsAQuestion) {
  search(u"database space exceeded"_s);
  driver_.press(Qt::Key_Return);
  EXPECT_TRUE(driver_.session().lab().source.ends_with("09-no-space.crank"));
}

TEST_F(BugGalleryTest, EscapeReturnsToTheStartPage) {
  search(u"n"_s);
  driver_.press(Qt::Key_Escape);
  EXPECT_EQ(driver_.window().view(), WindowView::Start);
  EXPECT_EQ(driver_.session().position(), 0U) << "letters do nothing to a hidden cluster";
}

}  // namespace
}  // namespace orrery::gui
