// Tests going from a symptom to its bug and playing it, by mouse and by keyboard.
#include <QtTest>
#include <gtest/gtest.h>

#include "tests/gui/hands.h"
#include "tests/gui/texts.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

using testing::WindowDriver;

class SymptomsPageTest : public ::testing::Test {
 protected:
  SymptomsPageTest() {
    for (Button* way : driver_.window().start().ways()) {
      if (way->text().contains(u"symptoms"_s)) driver_.click(way);
    }
  }

  SymptomsPage& page() { return driver_.window().symptoms(); }
  std::vector<std::string> names() {
    std::vector<std::string> out;
    for (const KnownBugCard* one : page().known_bugs()) {
      out.emplace_back(server::to_text(one->bug()));
    }
    return out;
  }

  WindowDriver driver_;
};

TEST_F(SymptomsPageTest, EachAnswerNarrowsTheListOfMatchingBugs) {
  ASSERT_EQ(driver_.window().view(), WindowView::Symptoms);
  EXPECT_EQ(page().known_bugs().size(), server::bug_table().size());
  driver_.click(page().seen()[1]);  // a write is gone
  const std::size_t lost = page().known_bugs().size();
  EXPECT_LT(lost, server::bug_table().size());
  QTest::keyClicks(page().release(), u"v3.5.4"_s);
  const std::size_t of_release = page().known_bugs().size();
  EXPECT_LT(of_release, lost);
  driver_.click(page().facts()[0]->part(0));  // one member
  EXPECT_LT(page().known_bugs().size(), of_release);
  driver_.click(page().facts()[1]->part(0));  // restarted
  driver_.click(page().facts()[2]->part(1));  // no users
  driver_.click(page().facts()[3]->part(1));  // never compacted
  EXPECT_EQ(names(), (std::vector<std::string>{"ci_hook_uses_applying_entry",
                                               "raft_emits_unstable_committed"}));
  EXPECT_TRUE(page().headline().endsWith(u"1 more if the cluster ran an earlier release"_s));
  EXPECT_TRUE(page().headline().startsWith(u"One etcd bug"_s)) << page().headline().toStdString();
}

TEST_F(SymptomsPageTest, ABugPlaysWithOneClickAndShowsTheViolationBanner) {
  driver_.click(page().seen()[1]);
  QTest::keyClicks(page().release(), u"v3.5.4"_s);
  driver_.click(page().facts()[0]->part(0));
  driver_.click(page().facts()[3]->part(1));
  ASSERT_FALSE(page().known_bugs().empty());
  driver_.click(page().known_bugs().back()->play());
  EXPECT_EQ(driver_.window().view(), WindowView::Overview);
  EXPECT_GT(driver_.session().position(), 0U);
  EXPECT_TRUE(QTest::qWaitFor([&] {
    auto* banner = driver_.window().findChild<ViolationBanner*>();
    return banner != nullptr && banner->isVisible();
  }));
}

TEST_F(SymptomsPageTest, AnAnswerIsTakenBackByASecondClick) {
  driver_.click(page().seen()[4]);
  EXPECT_LT(page().known_bugs().size(), server::bug_table().size());
  driver_.click(page().seen()[4]);
  EXPECT_EQ(page().known_bugs().size(), server::bug_table().size());
}

TEST_F(SymptomsPageTest, TheKeyboardSelectsOneSymptomAtATimeAndEscapeReturnsToTheStartPage) {
  driver_.press(Qt::Key_Space);
  EXPECT_TRUE(page().seen()[0]->isChecked());
  driver_.press(Qt::Key_Tab);
  driver_.press(Qt::Key_Return);
  EXPECT_FALSE(page().seen()[0]->isChecked()) << "one symptom at a time";
  EXPECT_TRUE(page().seen()[1]->isChecked());
  driver_.press(Qt::Key_N);
  EXPECT_EQ(driver_.session().position(), 0U) << "letters do nothing to a cluster that isn't seen";
  driver_.press(Qt::Key_Escape);
  EXPECT_EQ(driver_.window().view(), WindowView::Start);
}

TEST_F(SymptomsPageTest, AnInvalidReleaseIsReportedAndKeepsTheOtherAnswers) {
  driver_.click(page().seen()[1]);
  const std::size_t before = page().known_bugs().size();
  QTest::keyClicks(page().release(), u"v2.3 <b>"_s);
  EXPECT_TRUE(page().error_text().contains(u"v3.5.9"_s)) << page().error_text().toStdString();
  EXPECT_EQ(page().known_bugs().size(), before);
  page().release()->clear();
  EXPECT_EQ(page().error_text(), QString());
}

TEST_F(SymptomsPageTest, WhenNoKnownBugMatchesThePageSuggestsFuzzing) {
  driver_.click(page().seen()[4]);  // old values read
  driver_.click(page().facts()[0]->part(0));
  EXPECT_TRUE(page().known_bugs().empty());
  EXPECT_TRUE(page().headline().contains(u"orrery fuzz"_s)) << page().headline().toStdString();
}

}  // namespace
}  // namespace orrery::gui
