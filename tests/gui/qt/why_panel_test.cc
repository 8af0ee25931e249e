// Tests how the window shows Why?: its tests run from the event loop, and a link replaces the layout until Escape.
// tests/gui/session/explainer_test.cc tests what it says.
#include <algorithm>

#include <QClipboard>
#include <QLineEdit>
#include <QTest>
#include <gtest/gtest.h>

#include "course/bug_catalog/museum_scripts.h"
#include "gui/qt/shell/headline.h"
#include "gui/qt/shell/shell.h"
#include "gui/session/explainer.h"
#include "tests/gui/application.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

class WhyAboutABug : public ::testing::Test {
 protected:
  WhyAboutABug() {
    shell_.resize(1440, 800);
    shell_.show();
    EXPECT_TRUE(session_.open(QString::fromStdString(*bug_catalog::find_museum_script("19179"))));
    session_.files().play_to_harm();
    shell_.headline()->why()->click();
    while (session_.explainer().has_work()) QApplication::processEvents();
  }

  void press(std::string_view words) {
    const std::vector<Item>& items = shell_.why()->picture().items;
    const auto found = std::ranges::find_if(
        items, [&](const Item& one) { return one.name.find(words) != std::string::npos; });
    ASSERT_NE(found, items.end()) << shell_.why()->picture().text_twin();
    shell_.why()->act_on(static_cast<int>(found - items.begin()));
    QApplication::processEvents();
  }

  bool shows(const QString& panel) { return shell_.panel(panel)->isVisible(); }

  bool has_marker() {
    return std::ranges::count(shell_.cluster()->picture().parts, "cause 1", &ShapeGroup::name) > 0;
  }

  QApplication& application_ = testing::application();
  Session session_;
  Theme theme_;
  WindowShell shell_{&session_, &theme_, nullptr};
};

TEST_F(WhyAboutABug, ALinkMovesTheWholeWindowAndEscapeBringsTheLayoutBack) {
  EXPECT_TRUE(shows(u"why"_s) && shows(u"messages"_s) && has_marker());

  press("Faulty line");

  EXPECT_TRUE(shows(u"why"_s) && shows(u"compare"_s) && shows(u"source"_s));
  EXPECT_FALSE(shows(u"messages"_s));
  EXPECT_TRUE(shell_.headline()->source()->text().startsWith(u"restore_index.cc"_s));
  EXPECT_TRUE(shell_.saved_layouts().isEmpty());

  EXPECT_TRUE(shell_.leave_overlay());

  EXPECT_FALSE(shows(u"why"_s) || shows(u"compare"_s) || has_marker());
  EXPECT_TRUE(shows(u"messages"_s));
}

TEST_F(WhyAboutABug, EscapeStopsTheReplays) {
  session_.explainer().apply("why words key k1");
  session_.explainer().advance();
  ASSERT_TRUE(session_.explainer().has_work());

  EXPECT_TRUE(shell_.leave_overlay());

  EXPECT_FALSE(session_.explainer().has_work());
}

TEST_F(WhyAboutABug, TheFieldListsQuestionsWhileTheUserTypesAndAsksOnEnter) {
  const std::string question = session_.explainer().model().answer.question.text;
  QTest::keyClick(shell_.why(), Qt::Key_Slash);
  QLineEdit* field = shell_.why()->field_editor();
  ASSERT_NE(field, nullptr);

  QTest::keyClicks(field, u"why is k1 gone"_s);
  EXPECT_EQ(session_.explainer().model().answer.question.text, question);
  EXPECT_NE(shell_.why()->picture().text_twin().find("Why is there no key k1?"), std::string::npos);

  QTest::keyClick(field, Qt::Key_Return);
  EXPECT_NE(session_.explainer().model().answer.question.text, question);
  EXPECT_NE(shell_.why()->picture().text_twin().find("k1"), std::string::npos);
}

TEST_F(WhyAboutABug, TheAnswerGoesAlongToAnotherLayoutAndEndsWhenItsPanelIsClosed) {
  press("Faulty line");
  shell_.show_layout(*find_layout("storage")->layout);
  QApplication::processEvents();
  EXPECT_TRUE(shows(u"why"_s) && shows(u"storage"_s));
  EXPECT_FALSE(shows(u"compare"_s));

  shell_.dock_area()->close_panel(u"why"_s);
  QApplication::processEvents();
  EXPECT_FALSE(session_.explainer().is_open());
}

TEST_F(WhyAboutABug, CopyPutsTheReportOnTheClipboard) {
  press("Copy as a report");
  EXPECT_TRUE(QApplication::clipboard()->text().contains(u"restore_index.cc"_s));
}

}  // namespace
}  // namespace orrery::gui
