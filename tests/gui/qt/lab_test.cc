// Plays the labs in the window from start to end, by keyboard alone.
#include <algorithm>

#include <QTextBrowser>
#include <QtTest>
#include <gtest/gtest.h>

#include "gui/qt/lab_guide/lab_panel.h"
#include "gui/qt/panels/console_panel.h"
#include "gui/qt/panels/next_steps_panel.h"
#include "gui/qt/window/main_window.h"
#include "tests/gui/hands.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

class LabTest : public ::testing::TestWithParam<const char*> {
 protected:
  void SetUp() override { testing::application(); }
};

QString errors_of(const Session& session) {
  QString out;
  for (const ConsoleLine& line : session.console()) {
    if (line.kind == ConsoleLine::Kind::Error) out = out + line.text + u"\n"_s;
  }
  return out;
}

TEST_P(LabTest, IsPlayedToItsEndByKeys) {
  testing::WindowDriver driver;
  Session& session = driver.session();
  MainWindow& window = driver.window();
  ASSERT_TRUE(session.open_lab(testing::lab_path(GetParam())));
  window.show_view(WindowView::Debugger);
  testing::WindowDriver::settle();
  for (int presses = 0; presses < 200 && !session.lab().is_over(); ++presses) {
    window.guide().proof().finish();
    testing::WindowDriver::settle();
    session.lab().waits_for_answer() ? driver.answer(session.lab().question->right)
                                     : driver.press(Qt::Key_Return, Qt::ControlModifier);
    ASSERT_NE(session.lab().narration_text,
              u"The scenario stopped; the console shows the reason."_s)
        << errors_of(session).toStdString();
  }
  EXPECT_TRUE(session.lab().is_over());
  EXPECT_EQ(session.lab().question_count, session.lab().right);
  EXPECT_GE(session.lab().question_count, 1U);
  window.guide().proof().finish();  // the cluster may still show the last answer
  EXPECT_FALSE(window.guide().text().isEmpty());
  for (const CheckStatus& status : session.checks()) {
    EXPECT_NE(status.state, CheckStatus::State::Broken) << status.name;
  }
}

class AnyLabTest : public LabTest {};

TEST_P(AnyLabTest, AQuestionStopsTheScenarioUntilItIsAnswered) {
  Session session;
  ASSERT_TRUE(session.open_lab(testing::lab_path(GetParam())));
  while (!session.lab().waits_for_answer()) ASSERT_TRUE(session.lab_player().continue_lab());
  const std::size_t before = session.position();
  EXPECT_FALSE(session.lab_player().continue_lab());
  EXPECT_EQ(session.position(), before);
  session.lab_player().answer_lab(1);
  EXPECT_TRUE(session.lab_player().continue_lab());
}

std::ptrdiff_t choices_shown(const LabPanel& panel) {
  const auto buttons = panel.findChildren<Choosable*>();
  return std::ranges::count_if(
      buttons, [&](const Choosable* button) { return button->isVisibleTo(&panel); });
}

// Also where nothing that is to be deleted later is deleted yet, as between two pictures of a lab.
TEST_P(AnyLabTest, OnlyTheCurrentQuestionsChoicesAreShown) {
  Session session;
  ASSERT_TRUE(session.open_lab(testing::lab_path(GetParam())));
  MainWindow window(&session, Theme());
  window.show_view(WindowView::Debugger);
  window.show();
  int question_count = 0;
  while (!session.lab().is_over()) {
    if (!session.lab().waits_for_answer()) {
      session.lab_player().continue_lab();
      continue;
    }
    const auto choices = static_cast<std::ptrdiff_t>(session.lab().question->choices.size());
    QCoreApplication::processEvents();
    EXPECT_EQ(choices_shown(*window.shell().lab()), choices);
    session.lab_player().answer_lab(1);
    EXPECT_EQ(choices_shown(*window.shell().lab()), choices);
    QCoreApplication::processEvents();
    // They stay while the cluster shows the answer.
    if (window.guide().proof().is_playing()) {
      EXPECT_EQ(choices_shown(*window.shell().lab()), choices);
    }
    window.guide().proof().finish();
    ++question_count;
  }
  EXPECT_GE(question_count, 1);
}

TEST(LabInDebugger, OneClickSwitchesBetweenTheGuideAndTheFullLabText) {
  testing::WindowDriver driver;
  ASSERT_TRUE(driver.window().open(testing::lab_path("01-first-watch")));
  driver.window().show_view(WindowView::Debugger);
  testing::WindowDriver::settle();
  LabPanel& panel = *driver.window().shell().lab();
  EXPECT_EQ(&driver.window().guide(), &panel.guide());
  EXPECT_TRUE(panel.guide().isVisible());

  panel.text_button()->click();
  EXPECT_TRUE(panel.text()->isVisible() && !panel.guide().isVisible());
  EXPECT_TRUE(panel.text()->toPlainText().contains(driver.session().lab().parts.back()));
  panel.back_button()->click();
  EXPECT_TRUE(panel.guide().isVisible() && !panel.text()->isVisible());
  panel.text_button()->click();
  driver.press(Qt::Key_Return, Qt::ControlModifier);
  EXPECT_TRUE(panel.guide().isVisible()) << "what the lab says next is seen";
}

// Simulates a user who has only a keyboard.
class Typist {
 public:
  Typist() {
    testing::application();
    EXPECT_TRUE(session_.open_lab(testing::lab_path("02-crash-and-cut")));
    window_ = std::make_unique<MainWindow>(&session_, Theme());
    window_->resize(1280, 800);
    window_->show_view(WindowView::Debugger);
    window_->show();
    QCoreApplication::processEvents();
    window_->shell().raise_panel(QStringLiteral("next-steps"));
    window_->shell().next_steps()->view()->setFocus();
    press(Qt::Key_1, Qt::ControlModifier);  // a layout that shows the cluster
  }

  void press(Qt::Key code, Qt::KeyboardModifiers modifiers = Qt::NoModifier) {
    QTest::keyClick(QApplication::focusWidget(), code, modifiers);
    QCoreApplication::processEvents();
  }

  // A line for the console: Ctrl+G leads there, Escape back.
  void type(const QString& line) {
    press(Qt::Key_G, Qt::ControlModifier);
    ASSERT_EQ(QApplication::focusWidget(), window_->shell().console()->line());
    press(Qt::Key_A, Qt::ControlModifier);
    QTest::keyClicks(QApplication::focusWidget(), line);
    press(Qt::Key_Return);
    press(Qt::Key_Escape);
    EXPECT_EQ(session_.typed().back(), line);
  }

  // Ctrl+F6 to the canvas, then from card to card.
  void choose(std::uint32_t member) {
    for (int i = 0; i < 20 && QApplication::focusWidget() != window_->shell().panel(u"cluster"_s);
         ++i) {
      press(Qt::Key_F6, Qt::ControlModifier);
    }
    const auto chosen = [&] {
      return session_.selected().kind == Ref::Kind::Member && session_.selected().member == member;
    };
    for (int i = 0; i < 50 && !chosen(); ++i) press(Qt::Key_Down);
    EXPECT_TRUE(chosen());
  }

  // Opens the selected member's actions with Enter, and takes one.
  void act(const QString& label) {
    press(Qt::Key_Return);
    auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
    ASSERT_NE(menu, nullptr);
    for (int i = 0; i < 20; ++i) {
      if (menu->activeAction() != nullptr && menu->activeAction()->text().startsWith(label)) break;
      QTest::keyClick(menu, Qt::Key_Down);
    }
    QTest::keyClick(menu, Qt::Key_Return);
    QCoreApplication::processEvents();
  }

  void expect(const QString& invariant) {
    const QString before = errors_of(session_);
    type(u"expect "_s + invariant);
    EXPECT_EQ(errors_of(session_), before);
  }

  Session& session() { return session_; }

 private:
  Session session_;
  std::unique_ptr<MainWindow> window_;
};

TEST(LabFaultsByKeyboard, APartitionAndACrashMadeByKeyboardLoseNoAcknowledgedWrite) {
  Typist typist;
  typist.type(u"cluster 3 --seed 1 --as v3.6"_s);
  typist.type(u"until leader != none within 5s"_s);
  typist.type(u"put account alice"_s);
  typist.type(u"settle"_s);
  typist.expect(u"leader == n3"_s);

  typist.choose(3);
  typist.act(u"Partition"_s);
  typist.type(u"put account mallory --via=n3 --client=c2 &"_s);
  typist.type(u"until any m in [n1, n2]: m.role == leader within 5s"_s);
  typist.expect(u"leader != n3 and n3.role == leader and n3.last > n3.commit"_s);
  typist.type(u"put account bob --via=n1"_s);
  typist.expect(u"c1.error == \"\""_s);
  typist.type(u"heal"_s);
  typist.type(u"until all m: m.value(\"account\") == \"bob\" within 5s"_s);
  typist.type(u"put balance 100"_s);

  typist.choose(1);
  typist.act(u"Crash"_s);
  EXPECT_FALSE(typist.session().world().member(1).up());
  typist.type(u"until leader != none and leader != n1 within 9s"_s);
  typist.expect(u"leader.value(\"balance\") == \"100\""_s);
  typist.choose(1);
  typist.act(u"Restart"_s);
  typist.type(u"settle"_s);

  typist.expect(u"all m: m.value(\"balance\") == \"100\" and m.value(\"account\") == \"bob\""_s);
  typist.expect(u"hashkv(n1) == hashkv(n2) and hashkv(n2) == hashkv(n3)"_s);
  for (const CheckStatus& status : typist.session().checks()) {
    EXPECT_NE(status.state, CheckStatus::State::Broken) << status.name;
  }
}

INSTANTIATE_TEST_SUITE_P(Labs, LabTest,
                         ::testing::Values("01-first-watch", "02-crash-and-cut",
                                           "08-ring-and-stream", "09-watcher-groups",
                                           "10-interval-tree", "11-agent"));

INSTANTIATE_TEST_SUITE_P(Labs, AnyLabTest,
                         ::testing::Values("01-first-watch", "02-crash-and-cut",
                                           "08-ring-and-stream", "09-watcher-groups", "11-agent",
                                           "17-lost-delete", "18-three-years",
                                           "19-mixed-versions"));

}  // namespace
}  // namespace orrery::gui
