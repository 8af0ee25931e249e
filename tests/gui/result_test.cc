// Tests that lab work is saved and scored, and that each lost point links to its step.
#include <algorithm>

#include <QtTest>
#include <gtest/gtest.h>

#include "course/lab_record.h"
#include "gui/qt/code_editor/code_editor.h"
#include "tests/gui/hands.h"
#include "tests/gui/small_lab.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

using testing::SmallLab;
using testing::WindowDriver;

class LabPoints : public ::testing::Test {
 protected:
  void SetUp() override {
    qputenv("XDG_DATA_HOME", home_.path().toUtf8());
    driver_ = std::make_unique<WindowDriver>();
    driver_->session().lab_player().keep_records();
    ASSERT_TRUE(driver_->window().open(lab_.folder()));
    WindowDriver::settle();
  }

  // The program ends, and begins again.
  void begin_again() {
    driver_.reset();
    SetUp();
  }

  void TearDown() override {
    driver_.reset();
    qunsetenv("XDG_DATA_HOME");
  }

  WindowDriver& driver() { return *driver_; }
  const OpenLab& lab() { return driver_->session().lab(); }

  void go_to_task(std::uint32_t answer) {
    for (int i = 0; i < 9 && !lab().task; ++i) {
      lab().waits_for_answer() ? driver_->answer(answer)
                               : driver_->press(Qt::Key_Return, Qt::ControlModifier);
      if (driver_->window().guide().proof().is_playing()) driver_->press(Qt::Key_Space);
    }
    ASSERT_TRUE(lab().task);
  }

  void put(const QString& arguments) {
    driver_->enter(u"put "_s + arguments);
    driver_->enter(u"settle"_s);
  }

  // Plays part 1 with a wrong answer and the right action, leaves part 2 open, and crashes the wrong member in part 3.
  void play_badly() {
    go_to_task(1);
    put(u"b 2"_s);
    driver_->press(Qt::Key_Return, Qt::ControlModifier);
    go_to_task(1);
    driver_->press(Qt::Key_Return, Qt::ControlModifier);
    driver_->press(Qt::Key_Return, Qt::ControlModifier);
    go_to_task(1);
    driver_->session().execute(u"crash n1"_s);
    driver_->session().execute(u"until leader != none within 5s"_s);
    driver_->session().execute(u"restart n1"_s);
    WindowDriver::settle();
  }

  course::Grade grade_by_terminal() {
    auto course = course::LabProgress::open(lab_.folder().toStdString());
    std::string notice;
    auto record = course::LabRecord::open_default("small", notice);
    EXPECT_TRUE(course && record);
    auto grade = course::grade(std::move(*course), *record);
    EXPECT_TRUE(grade);
    return *grade;
  }

 private:
  QTemporaryDir home_;
  SmallLab lab_;
  std::unique_ptr<WindowDriver> driver_;
};

TEST_F(LabPoints, TheResultPageShowsTheSameGradeAsTheCommandLine) {
  play_badly();
  driver().press(Qt::Key_R, Qt::ControlModifier);
  ASSERT_EQ(driver().window().view(), WindowView::Result);
  ResultPage& page = driver().window().pages().result();
  const course::Grade grade = grade_by_terminal();
  ASSERT_EQ(page.parts().size(), 3U);
  EXPECT_EQ(page.headline(), u"%1 of %2 points"_s.arg(grade.points()).arg(grade.max_points()));
  EXPECT_GT(grade.points(), 0U);
  EXPECT_LT(grade.points(), grade.max_points());
  for (std::size_t i = 0; i < 3; ++i) {
    QStringList lost;
    for (const course::LostPoint& one : grade.parts[i].lost) lost << q(one.why);
    EXPECT_EQ(page.parts()[i]->reasons(), lost);
  }
}

TEST_F(LabPoints, ClickingALostPointJumpsToTheStepWhereItWasLost) {
  play_badly();
  driver().press(Qt::Key_R, Qt::ControlModifier);
  const course::Grade grade = grade_by_terminal();
  const course::LostPoint& lost = grade.parts[2].lost.front();
  ASSERT_GT(lost.step, 0U) << lost.why;
  driver().click(driver().window().pages().result().parts()[2]->ways().front());
  EXPECT_EQ(driver().window().view(), WindowView::Overview);
  EXPECT_EQ(driver().session().position(), lost.step);
  EXPECT_TRUE(driver().world().member(2).up()) << "there it can be seen";
  EXPECT_EQ(grade_by_terminal().points(), grade.points()) << "who looks back changes nothing";

  driver().session().execute(u"crash n2"_s);
  driver().press(Qt::Key_R, Qt::ControlModifier);
  EXPECT_GT(grade_by_terminal().points(), grade.points()) << "who goes on from there does";
}

TEST_F(LabPoints, TheResultPageOpensWhenTheLabEndsAndCanBeSavedAsHtml) {
  play_badly();
  driver().press(Qt::Key_Return, Qt::ControlModifier);
  driver().press(Qt::Key_Return, Qt::ControlModifier);
  ASSERT_TRUE(lab().is_over());
  EXPECT_EQ(driver().window().view(), WindowView::Result);
  const QTemporaryDir folder;
  const QString file = folder.filePath(u"mine.html"_s);
  ASSERT_TRUE(driver().window().pages().result().save_to(file));
  QFile page(file);
  ASSERT_TRUE(page.open(QIODevice::ReadOnly));
  EXPECT_TRUE(QString::fromUtf8(page.readAll()).contains(u"Lab 77"_s));
  driver().press(Qt::Key_Escape);
  EXPECT_EQ(driver().window().view(), WindowView::Overview);
}

// -- points are never taken back

TEST_F(LabPoints, ARetryVisitsOnlyPartsWithMissingPointsAndKeepsEarnedPoints) {
  go_to_task(2);
  put(u"b 2"_s);
  driver().press(Qt::Key_Return, Qt::ControlModifier);
  go_to_task(1);
  driver().press(Qt::Key_Return, Qt::ControlModifier);
  EXPECT_EQ(driver().window().guide().continue_button()->text(), u"Skip it: costs 1 point"_s);
  driver().press(Qt::Key_Return, Qt::ControlModifier);
  go_to_task(1);
  driver().session().execute(u"crash n2"_s);
  driver().session().execute(u"until leader != none within 5s"_s);
  WindowDriver::settle();
  driver().press(Qt::Key_R, Qt::ControlModifier);
  const course::Grade before = grade_by_terminal();
  EXPECT_EQ(before.points() + 1, before.max_points());

  driver().click(driver().window().pages().result().again());
  EXPECT_EQ(lab().part(), 1U);
  go_to_task(2);  // wrong this time, and it was right before
  put(u"c 3"_s);
  driver().press(Qt::Key_Return, Qt::ControlModifier);
  EXPECT_TRUE(lab().is_over()) << "part 3 has all its points";
  EXPECT_EQ(driver().window().view(), WindowView::Result);
  EXPECT_EQ(grade_by_terminal().points(), before.max_points());
}

TEST_F(LabPoints, ACompletedTaskKeepsItsMarkAndPointsAfterARestart) {
  go_to_task(2);
  put(u"b 2"_s);
  EXPECT_TRUE(lab().done[0]);
  driver().session().lab_player().keep_record();
  const std::size_t points = grade_by_terminal().points();
  EXPECT_GT(points, 0U);
  driver().session().lab_player().begin_part(0);
  WindowDriver::settle();
  EXPECT_TRUE(lab().done[0]) << "who looks again loses nothing";
  begin_again();
  EXPECT_TRUE(lab().done[0]);
  go_to_task(1);
  EXPECT_EQ(driver().window().guide().continue_button()->text(), u"Continue to part 2"_s);
  EXPECT_EQ(grade_by_terminal().points(), points);
}

TEST_F(LabPoints, ADoubleClickOnContinueSkipsNothing) {
  const QWidget* button = driver().window().guide().continue_button();
  const QPoint place = button->mapTo(&driver().window(), button->rect().center());
  const auto twice = [&] {
    QTest::mouseClick(driver().window().windowHandle(), Qt::LeftButton, Qt::NoModifier, place);
    QTest::mouseDClick(driver().window().windowHandle(), Qt::LeftButton, Qt::NoModifier, place);
    WindowDriver::settle();
    driver().window().guide().proof().finish();
    WindowDriver::settle();
  };
  for (int i = 0; i < 4; ++i) twice();
  ASSERT_TRUE(lab().waits_for_answer());
  EXPECT_EQ(lab().part(), 0U);
}

TEST_F(LabPoints, TheButtonThatRevealsAnAnswerShowsItsCostAndSkipsTheQuestion) {
  while (!lab().waits_for_answer()) driver().press(Qt::Key_Return, Qt::ControlModifier);
  QuestionCard* question = driver().window().guide().question();
  EXPECT_EQ(question->skip()->text(), u"Skip the prediction (costs 1 point)"_s);
  driver().window().guide().proof().finish();
  driver().click(question->skip());
  EXPECT_FALSE(lab().waits_for_answer());
}

TEST_F(LabPoints, ReasonsForLostPointsRenderBackticksAsCode) {
  go_to_task(1);
  driver().press(Qt::Key_L, Qt::ControlModifier | Qt::ShiftModifier);
  driver().press(Qt::Key_R, Qt::ControlModifier);
  ResultPage& page = driver().window().pages().result();
  EXPECT_TRUE(page.parts().front()->reasons().join(u' ').contains(u"`show me`"_s));
  for (const QLabel* one : page.findChildren<QLabel*>()) {
    EXPECT_FALSE(one->text().contains(u'`')) << one->text().toStdString();
  }
  const QTemporaryDir folder;
  ASSERT_TRUE(page.save_to(folder.filePath(u"mine.html"_s)));
  QFile sent(folder.filePath(u"mine.html"_s));
  ASSERT_TRUE(sent.open(QIODevice::ReadOnly));
  EXPECT_TRUE(sent.readAll().contains("<code>show me</code>"));
}

// -- a function to write

constexpr const char* kGraderScript = R"(#!/bin/sh
case "$1 $4" in "grade --json") ;; *) echo "not so" >&2; exit 2 ;; esac
grep -q "return true" "$3" || { echo "vote.cc:3: error: no answer" >&2; exit 2; }
printf '%s' '{"points":2,"of":3,"lost":[{"rule":"One vote a term","why":"n2 voted twice",'
echo '"see":"orrery grade","run":"vote-1.orrery"}]}'
exit 1
)";

TEST(CodingTaskPanel, TheCheckButtonRunsAGraderProcessAndShowsItsErrorsAndFailures) {
  testing::application();
  const QTemporaryDir home;
  qputenv("XDG_DATA_HOME", home.path().toUtf8());
  const SmallLab lab;
  QDir(lab.folder()).mkdir(u"hand-out"_s);
  lab.write(u"hand-out/vote.cc"_s, "// Your code.\n");
  lab.write(u"judge"_s, kGraderScript);
  QFile::setPermissions(lab.folder() + u"/judge"_s, QFile::ReadOwner | QFile::ExeOwner);
  ASSERT_EQ(files_to_write(lab.folder()), QStringList{u"vote.cc"_s});
  const Theme theme;
  CodeCard card(&theme, lab.folder(), u"vote.cc"_s, nullptr);
  card.set_program(lab.folder() + u"/judge"_s);
  const auto check = [&card] {
    card.check_button()->click();
    EXPECT_TRUE(card.is_checking()) << "the window lives on meanwhile";
    EXPECT_TRUE(QTest::qWaitFor([&card] { return !card.is_checking(); }));
  };
  check();
  EXPECT_EQ(card.state(), u"vote.cc:3: error: no answer"_s);
  QFile own(card.file());
  ASSERT_TRUE(own.open(QIODevice::WriteOnly));
  own.write("return true;\n");
  own.close();
  check();
  EXPECT_EQ(card.reasons(), QStringList{u"One vote a term: n2 voted twice"_s});
  EXPECT_EQ(card.watch_buttons().size(), 1U);
  qunsetenv("XDG_DATA_HOME");
}

TEST(CodingTaskPanel, TheBuiltInEditorGetsTheTaskTextAndSavesTheStudentsFile) {
  testing::application();
  const QTemporaryDir folder;
  const QString file = folder.filePath(u"vote.cc"_s);
  const Theme theme;
  const QString task = code_task_of(u"# Lab\n\n## Part 1: a\n\nb\n\n## Then: write\n\nDo.\n"_s);
  EXPECT_EQ(task, u"## Then: write\n\nDo.\n"_s);
  const QString long_task =
      u"\n## Part 1: a\n\n## Then: b\n\nDo.\n\nIn a terminal:\n\n    cp c ."_s;
  EXPECT_EQ(code_task_of(long_task), u"## Then: b\n\nDo.\n"_s);
  CodeEditor editor(&theme, file, task, nullptr);
  editor.text()->setPlainText(u"return true;\n"_s);
  ASSERT_TRUE(editor.save());
  QFile written(file);
  ASSERT_TRUE(written.open(QIODevice::ReadOnly));
  EXPECT_EQ(written.readAll(), "return true;\n");
}

}  // namespace
}  // namespace orrery::gui
