// Tests reading the book in the window.
#include "gui/qt/start_page/book_page.h"

#include <QCheckBox>
#include <QFileInfo>
#include <QScrollBar>
#include <QtTest>
#include <gtest/gtest.h>

#include "compat/bug_switches.h"
#include "gui/qt/shell/headline.h"
#include "gui/qt/start_page/story_page.h"
#include "platform/files.h"
#include "tests/gui/hands.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

// ORRERY_PICTURES names a folder that receives a picture of each step.
void expect_steps_to_fit(FigureBoard& board, const QString& name, int height) {
  const QString folder = qEnvironmentVariable("ORRERY_PICTURES");
  for (std::size_t step = 0; step < board.steps().size(); ++step) {
    board.steps()[step]->click();
    testing::WindowDriver::settle();
    EXPECT_EQ(board.height(), height) << name.toStdString();
    EXPECT_EQ(board.caption(), q(board.figure().caption())) << name.toStdString();
    for (const FigurePaneView* pane : board.findChildren<FigurePaneView*>()) {
      if (!pane->isVisible()) continue;
      EXPECT_NEAR(pane->picture().size.width(), pane->width(), 1) << name.toStdString();
      EXPECT_TRUE(board.rect().contains(QRect(pane->mapTo(&board, QPoint()), pane->size())))
          << name.toStdString();
    }
    if (!folder.isEmpty()) board.grab().save(u"%1/%2-%3.png"_s.arg(folder, name).arg(step));
  }
}

void expect_figure_to_fit(FigureBoard& board, const QScrollArea& page) {
  testing::WindowDriver::settle();
  const QString name = QFileInfo(q(board.figure().definition().start.place.file)).baseName();
  const int height = board.height();
  EXPECT_LE(height, page.viewport()->height()) << name.toStdString();
  expect_steps_to_fit(board, name, height);
  if (board.rule()->isHidden()) return;
  board.rule()->click();
  expect_steps_to_fit(board, name + u"-off"_s, height);
}

TEST(BookPage, EveryChapterOpensAndEachStepOfItsFiguresFits) {
  testing::WindowDriver driver(QSize(1366, 768));
  for (const std::string& file : platform::names_in(book_folder())) {
    driver.window().opener().open_book(q(file));
    ASSERT_EQ(driver.window().view(), WindowView::Book) << file;
    EXPECT_EQ(driver.window().pages().book().figures().empty(), file == "README.md") << file;
    for (FigureBoard* board : driver.window().pages().book().figures())
      expect_figure_to_fit(*board, driver.window().pages().book());
  }
}

TEST(BookPage, EachStepOfEveryBugStoryFits) {
  testing::WindowDriver driver(QSize(1366, 768));
  for (const server::BugRow* bug : server::bugs_by_card()) {
    driver.window().pages().book().follow(
        u"../bugs/%1.md"_s.arg(q(bug_catalog::entry_of(*bug).name)));
    StoryPage& page = driver.window().pages().story();
    expect_figure_to_fit(dynamic_cast<FigureBoard&>(*page.debugger()->parentWidget()), page);
  }
}

QLabel* label_with(const QWidget& page, const QString& html) {
  const QList<QLabel*> all = page.findChildren<QLabel*>();
  const auto found =
      std::ranges::find_if(all, [&](QLabel* one) { return one->text().contains(html); });
  return found == all.end() ? nullptr : *found;
}

TEST(BookPage, TheContentsKeepTheirNumbers) {
  testing::WindowDriver driver;
  driver.window().opener().open_book({});
  EXPECT_NE(label_with(driver.window().pages().book(), u">11. <"_s), nullptr);
}

TEST(BookPage, LinksLeadToChaptersBugsAndLabs) {
  testing::WindowDriver driver;
  driver.window().opener().open_book(u"README.md"_s);
  BookPage& book = driver.window().pages().book();
  book.follow(u"11-watches.md"_s);
  EXPECT_EQ(book.chapter(), u"11-watches.md"_s);
  book.follow(u"../bugs/19179-lost-delete.md"_s);
  EXPECT_EQ(driver.window().view(), WindowView::BugStory);
  book.follow(u"../../labs/09-watcher-groups/lab.md"_s);
  EXPECT_EQ(driver.session().lab().number, 9);
}

}  // namespace
}  // namespace orrery::gui
