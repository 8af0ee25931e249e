// Plays museum labs in the window through the diagnosis, once by keyboard and once by mouse. Clicks go to window
// positions, so clipped or covered widgets cannot be clicked.
#include <set>

#include <QMenuBar>
#include <QScrollArea>
#include <QScrollBar>
#include <QTableView>
#include <QWindow>
#include <QtTest>
#include <gtest/gtest.h>

#include "gui/qt/lab_guide/lab_panel.h"
#include "gui/qt/panels/console_panel.h"
#include "gui/qt/panels/next_steps_panel.h"
#include "gui/qt/panels/picture_panel.h"
#include "gui/qt/window/main_window.h"
#include "tests/gui/application.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

using InvariantNames = std::set<std::string>;

InvariantNames in_state(const Session& session, CheckStatus::State state) {
  InvariantNames out;
  for (const CheckStatus& status : session.checks()) {
    if (status.state == state)
      out.insert(status.invariant.empty() ? status.name : status.invariant);
  }
  return out;
}

class LabPlaythrough : public ::testing::TestWithParam<const char*> {
 protected:
  void SetUp() override {
    testing::application();
    session_ = std::make_unique<Session>();
    window_ = std::make_unique<MainWindow>(session_.get(), Theme());
    window_->resize(1280, 800);
    window_->show_view(WindowView::Debugger);
    window_->show();
    window_->activateWindow();
    ASSERT_TRUE(window_->open(q(GetParam())));
    settle_window();
  }

  static void settle_window() {
    for (int i = 0; i < 4; ++i) QCoreApplication::processEvents();
  }

  Session& session() { return *session_; }
  MainWindow& window() { return *window_; }

  // -- keys

  void press(Qt::Key code, Qt::KeyboardModifiers modifiers = Qt::NoModifier) {
    QWidget* focus = QApplication::focusWidget();
    QTest::keyClick(focus != nullptr ? focus : window_.get(), code, modifiers);
    settle_window();
  }

  // -- clicks

  void click_at(QPoint place) {
    ASSERT_TRUE(window_->rect().contains(place)) << place.x() << "," << place.y();
    QTest::mouseClick(window_->windowHandle(), Qt::LeftButton, Qt::NoModifier, place);
    settle_window();
  }

  // Scrolls to the widget first if it is not visible.
  void click(QWidget* widget) {
    for (QWidget* in = widget->parentWidget(); in != nullptr; in = in->parentWidget()) {
      if (auto* area = qobject_cast<QScrollArea*>(in)) area->ensureWidgetVisible(widget);
    }
    const QPoint place = widget->mapTo(window_.get(), widget->rect().center());
    const QWidget* hit = window_->childAt(place);
    ASSERT_TRUE(hit != nullptr && (hit == widget || widget->isAncestorOf(hit)))
        << widget->accessibleName().toStdString() << " is covered or clipped";
    click_at(place);
  }

  // From the menu bar down: the words of each entry on the way.
  void click_menu(const QString& menu, const QStringList& entries) {
    QMenuBar* bar = window_->menuBar();
    QAction* chosen = nullptr;
    for (QAction* action : bar->actions()) {
      if (action->text().remove(u'&') == menu) chosen = action;
    }
    ASSERT_NE(chosen, nullptr);
    click_at(bar->mapTo(window_.get(), bar->actionGeometry(chosen).center()));
    for (const QString& entry : entries) {
      auto* popup = qobject_cast<QMenu*>(QApplication::activePopupWidget());
      ASSERT_NE(popup, nullptr);
      const auto actions = popup->actions();
      const auto found = std::ranges::find_if(actions, [&](const QAction* action) {
        return action->text().remove(u'&').startsWith(entry);
      });
      ASSERT_NE(found, actions.end()) << entry.toStdString() << " is not in the menu";
      QTest::mouseClick(popup, Qt::LeftButton, Qt::NoModifier,
                        popup->actionGeometry(*found).center());
      // A menu within the menu opens after a moment.
      EXPECT_TRUE(QTest::qWaitFor([&] { return QApplication::activePopupWidget() != popup; }));
      settle_window();
    }
  }

  // -- what is seen

  bool is_seen(const QString& panel) {
    const QWidget* widget = window_->shell().panel(panel);
    const QWidget* hit = window_->childAt(widget->mapTo(window_.get(), widget->rect().center()));
    return hit != nullptr && (hit == widget || widget->isAncestorOf(hit));
  }

  // What the Checks panel says, row by row, of what is in sight.
  QString checks_say() {
    const auto* table = qobject_cast<const QTableView*>(window_->shell().panel(u"checks"_s));
    QString out;
    for (int row = 0; row < table->model()->rowCount(); ++row) {
      out = out + table->model()->index(row, 0).data().toString() + u" "_s +
            table->model()->index(row, 1).data().toString() + u"\n"_s;
    }
    return out;
  }

  // From its top to its end, page by page.
  QString evidence_says() {
    auto* panel = qobject_cast<PicturePanel*>(window_->shell().panel(u"evidence"_s));
    QString out;
    for (int page = 0; page < 30; ++page) {
      out = out + q(panel->picture().text_twin()) + u"\n"_s;
      const auto down = panel->picture().gestures.find("down");
      if (down == panel->picture().gestures.end()) break;
      panel->change_view(down->second);
    }
    panel->change_view("follow");
    return out;
  }

  bool is_broken() { return !in_state(*session_, CheckStatus::State::Broken).empty(); }

  void expect_the_violation() {
    click_menu(u"View"_s, {u"Panels"_s, u"Debugging"_s, u"Invariants"_s});
    EXPECT_TRUE(is_seen(u"checks"_s));
    click_menu(u"View"_s, {u"Panels"_s, u"Debugging"_s, u"Evidence"_s});
    EXPECT_TRUE(is_seen(u"evidence"_s));
    EXPECT_TRUE(evidence_says().contains(u"Violated invariants"_s));
    for (const CheckStatus& status : session_->checks()) {
      if (status.state != CheckStatus::State::Broken) continue;
      EXPECT_FALSE(status.sentence.empty());
      EXPECT_TRUE(
          checks_say().contains(u"\u2717 "_s + q(status.name) + u": "_s + q(status.sentence)));
      EXPECT_TRUE(evidence_says().contains(q(status.name)));
      EXPECT_TRUE(evidence_says().contains(q(status.sentence)));
    }
  }

  void expect_the_repair() {
    EXPECT_TRUE(session_->lab().is_over());
    EXPECT_EQ(session_->lab().question_count, session_->lab().right);
  }

  std::string narration_text() { return session_->lab().narration_text.toStdString(); }

 private:
  std::unique_ptr<Session> session_;
  std::unique_ptr<MainWindow> window_;
};

TEST_P(LabPlaythrough, ABugLabCanBePlayedThroughItsViolationToTheEndByKeyboard) {
  bool diagnosed = false;
  for (int presses = 0; presses < 200 && !session().lab().is_over(); ++presses) {
    // The cluster shows an answer: any key goes to the end.
    if (window().guide().proof().is_playing()) press(Qt::Key_Space);
    if (!diagnosed && is_broken()) {
      expect_the_violation();
      diagnosed = true;
    }
    if (session().lab().task) {
      press(Qt::Key_L, Qt::ControlModifier | Qt::ShiftModifier);
      continue;
    }
    const bool asks = session().lab().waits_for_answer();
    const std::uint32_t right = asks ? session().lab().question->right : 0;
    press(Qt::Key_Return, Qt::ControlModifier);  // goes on, or focuses the question
    for (std::uint32_t i = 0; i < right; ++i) press(Qt::Key_Down);
    if (asks) press(Qt::Key_Return);
    ASSERT_NE(narration_text(), "The scenario stopped; the console shows the reason.");
  }
  EXPECT_TRUE(diagnosed);
  expect_the_repair();
}

TEST_P(LabPlaythrough, ABugLabCanBePlayedThroughItsViolationToTheEndByMouse) {
  LabPanel& panel = *window().shell().lab();
  bool diagnosed = false;
  for (int clicks = 0; clicks < 200 && !session().lab().is_over(); ++clicks) {
    // The cluster shows an answer: any click goes to the end.
    if (panel.guide().proof().is_playing()) click(&panel);
    if (!diagnosed && is_broken()) {
      expect_the_violation();
      diagnosed = true;
    }
    if (session().lab().task) {
      click(panel.guide().task()->show_me());
      continue;
    }
    const bool asks = session().lab().waits_for_answer();
    const std::uint32_t right = asks ? session().lab().question->right : 0;
    if (asks) click(panel.guide().question()->choices()[right - 1]);
    if (!asks) click(panel.guide().continue_button());
    if (HasFatalFailure()) return;
    ASSERT_NE(narration_text(), "The scenario stopped; the console shows the reason.");
  }
  EXPECT_TRUE(diagnosed);
  expect_the_repair();
}

// Only a cluster with members of two releases violates these invariants.
TEST(MuseumInvariants, AnUpgradeThatSplitsTheClusterViolatesFiveInvariants) {
  testing::application();
  Session session;
  ASSERT_TRUE(
      session.open_lab(QStringLiteral(ORRERY_SOURCE_DIR "/tests/gui/museum/mixed-versions.crank")));
  while (!session.lab().waits_for_answer() ||
         !session.lab().question->question.starts_with("Equal logs, equal applied indexes")) {
    if (session.lab().waits_for_answer())
      session.lab_player().answer_lab(session.lab().question->right);
    ASSERT_TRUE(session.lab_player().continue_lab());
  }
  EXPECT_EQ(in_state(session, CheckStatus::State::Broken),
            (InvariantNames{"StateEq", "MembersAgree", "AcknowledgedWriteSurvives",
                            "LinearizableReads", "ReadsTellTheTruth"}));
}

INSTANTIATE_TEST_SUITE_P(Museum, LabPlaythrough, ::testing::Values("17", "18", "19"));

}  // namespace
}  // namespace orrery::gui
