// Tests the window with what users write themselves: text that is not ASCII, and a script for a lecture.
#include <QtTest>
#include <gtest/gtest.h>

#include "base/strings/split.h"
#include "gui/qt/lab_guide/guide.h"
#include "gui/qt/paint/missing_glyphs.h"
#include "gui/qt/panels/console_panel.h"
#include "platform/files.h"
#include "platform/temp_directory.h"
#include "source_dir.h"
#include "tests/gui/hands.h"

namespace orrery::gui {
namespace {

Digest digest_after_typing(std::size_t column) {
  testing::WindowDriver driver;
  driver.press(Qt::Key_2, Qt::ControlModifier);
  const std::string table =
      platform::read_file(ORRERY_SOURCE_DIR "/tests/end_to_end/typed_lines.tsv").value();
  PromptLine* line = driver.window().shell().console()->line();
  for (const std::string_view row : lines_in(table)) {
    const std::size_t before = driver.session().position();
    QInputMethodEvent input;
    input.setCommitString(QString::fromStdString(std::string(split_fields(row, "\t").at(column))));
    QApplication::sendEvent(line, &input);
    QTest::keyClick(line, Qt::Key_Return);
    testing::WindowDriver::settle();
    EXPECT_GT(driver.session().position(), before) << row;
  }
  return driver.world().digest();
}

TEST(OwnText, AnInputMethodGivesTheRunThatWasMeant) {
  EXPECT_EQ(digest_after_typing(0), digest_after_typing(1));
}

TEST(OwnText, ALetterWithoutAFontIsReported) {
  const testing::WindowDriver driver;
  EXPECT_TRUE(missing_font_notice(QApplication::font(), QString::fromUtf8("caf\u00e9")).isEmpty());
  // Hardly any font has the third plane of ideographs.
  EXPECT_FALSE(
      missing_font_notice(QApplication::font(), QString::fromUtf8("\U00031348")).isEmpty());
}

class LectureScript : public ::testing::Test {
 protected:
  void SetUp() override {
    const std::string file = folder_.folder() + "/talk.crank";
    ASSERT_TRUE(platform::write_file(
        file,
        "cluster 3\nsettle\nlease grant 10\nfocus leases\nsay One.\n"
        "ask Who leads?\n* nobody | leader == none\n* another | leader != none\n= An election.\n\n"
        "crash leader\nrun 4s\nreveal\nsay Two.\nrun 1s\nsay Three.\n"));
    ASSERT_TRUE(driver_.window().open(QString::fromStdString(file)));
    driver_.press(Qt::Key_6, Qt::ControlModifier);
    ASSERT_EQ(driver_.window().view(), WindowView::Lecture);
    driver_.press(Qt::Key_PageDown);
    ASSERT_EQ(passage(), "One.");
    driver_.press(Qt::Key_PageDown);
    ASSERT_TRUE(driver_.session().lab().waits_for_answer());
  }

  std::string passage() { return driver_.session().lab().narration_text.toStdString(); }

  platform::TempDirectory folder_;
  testing::WindowDriver driver_{QSize(1366, 768)};
};

TEST_F(LectureScript, AClickerPlaysItToItsEndBesideTheCluster) {
  EXPECT_TRUE(driver_.window().shell().cluster()->isVisible());
  EXPECT_TRUE(driver_.window().shell().panel(QStringLiteral("leases"))->isVisible());
  for (int i = 0; i < 3; ++i) driver_.press(Qt::Key_PageDown);
  EXPECT_EQ(passage(), "Three.");
}

TEST_F(LectureScript, ContinueDuringTheAnimationStopsAtTheVerdict) {
  driver_.session().lab_player().answer_lab(1);
  testing::WindowDriver::settle();
  ASSERT_TRUE(driver_.window().guide().proof().is_playing());
  driver_.press(Qt::Key_Return, Qt::ControlModifier);
  EXPECT_EQ(passage(), "Two.");
  EXPECT_TRUE(driver_.window().guide().proof().is_done());
}

}  // namespace
}  // namespace orrery::gui
