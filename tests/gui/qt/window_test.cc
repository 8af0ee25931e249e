// Drives the real window offscreen as a user would, and checks the world and the widgets after each action.
#include <map>

#include <QFontMetrics>
#include <QTemporaryDir>
#include <QTextBlock>
#include <QtTest>
#include <gtest/gtest.h>

#include "gui/qt/lab_guide/lab_panel.h"
#include "gui/qt/panels/console_panel.h"
#include "gui/qt/panels/inspector_panel.h"
#include "gui/qt/panels/next_steps_panel.h"
#include "gui/qt/panels/picture_panel.h"
#include "gui/qt/render.h"
#include "gui/qt/shell/timeline_bar.h"
#include "gui/qt/window/main_window.h"
#include "tests/gui/application.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

class WindowTest : public ::testing::Test {
 protected:
  void SetUp() override {
    testing::application();
    session_ = std::make_unique<Session>();
    window_ = std::make_unique<MainWindow>(session_.get(), Theme());
    window_->resize(1280, 800);
    window_->show_view(WindowView::Debugger);
    window_->shell().raise_panel(u"next-steps"_s);
    session_->narrator().set_detail(StepGranularity::Engineer);
    window_->show();
    // Let the panels finish their layout before clicking.
    for (int i = 0; i < 6; ++i) QCoreApplication::processEvents();
    window_->shell().next_steps()->view()->setFocus();
  }

  void key(Qt::Key code, Qt::KeyboardModifiers modifiers = Qt::NoModifier) {
    QWidget* focus = QApplication::focusWidget();
    QTest::keyClick(focus != nullptr ? focus : window_.get(), code, modifiers);
    QCoreApplication::processEvents();
  }

  void run_menu_item(const QString& label) {
    (*std::ranges::find(window_->menus().commands(), label, plain_label))->trigger();
  }

  std::unique_ptr<Session> session_;
  std::unique_ptr<MainWindow> window_;
};

// The last line's bottom stands inside the panel.
bool shows_its_end(const QPlainTextEdit& log) {
  const QTextCursor end(log.document()->lastBlock());
  return log.viewport()->rect().contains(log.cursorRect(end).bottomLeft());
}

TEST_F(WindowTest, TheConsolesLastLineStaysFullyVisibleInTheOverviewAndDebugger) {
  ASSERT_TRUE(session_->open_lab(testing::lab_path("01-first-watch")));
  while (session_->lab_player().continue_lab()) {
    if (session_->lab().waits_for_answer())
      session_->lab_player().answer_lab(session_->lab().question->right);
    for (const WindowView view : {WindowView::Overview, WindowView::Debugger}) {
      window_->show_view(view);
      window_->shell().console()->show_transcript(true);
      for (int i = 0; i < 4; ++i) QCoreApplication::processEvents();
      EXPECT_TRUE(shows_its_end(*window_->shell().console()->log())) << static_cast<int>(view);
    }
  }
}

TEST_F(WindowTest, TheThemeFontHasAGlyphForTheLetterA) {
  EXPECT_TRUE(QFontMetrics(Theme().font(Face::Normal)).inFont(u'A'));
}

TEST_F(WindowTest, ADoubleClickPerformsANextStepAndASingleClickDoesNot) {
  QTreeView* view = window_->shell().next_steps()->view();
  const QModelIndex row = window_->shell().next_steps()->model()->index_of(1);
  ASSERT_TRUE(row.isValid());
  const QString command = row.data(NextStepsModel::CommandRole).toString();
  const QPoint at = view->visualRect(row).center();
  QTest::mouseClick(view->viewport(), Qt::LeftButton, {}, at);
  EXPECT_EQ(session_->position(), 0U);
  QTest::mouseDClick(view->viewport(), Qt::LeftButton, {}, at);
  EXPECT_EQ(session_->position(), 1U);
  EXPECT_EQ(session_->typed().back(), command);
}

// Qt opens it all the same.
TEST_F(WindowTest, PlusMinusAndAsteriskOnASingleNextStepDoNotPerformIt) {
  NextStepsModel* model = window_->shell().next_steps()->model();
  const QModelIndex row = model->index_of(1);
  ASSERT_EQ(model->group_at(row), nullptr);
  window_->shell().next_steps()->view()->setCurrentIndex(row);
  for (const Qt::Key code : {Qt::Key_Plus, Qt::Key_Minus, Qt::Key_Asterisk}) key(code);
  EXPECT_EQ(session_->position(), 0U);
}

TEST_F(WindowTest, F10StepsAndCtrlF10GoesBack) {
  key(Qt::Key_F10);
  key(Qt::Key_F10);
  EXPECT_EQ(session_->position(), 2U);
  key(Qt::Key_F10, Qt::ControlModifier);
  EXPECT_EQ(session_->position(), 1U);
  key(Qt::Key_F10);
  EXPECT_EQ(session_->timeline().branches().size(), 1U) << "going forward again is no branch";
}

TEST_F(WindowTest, ADigitChoosesTheNumberedRowAndEnterPerformsIt) {
  const NextRow* row = window_->shell().next_steps()->model()->numbered(2);
  ASSERT_NE(row, nullptr);
  const QString command = row->command;
  key(Qt::Key_2);
  EXPECT_EQ(session_->position(), 0U) << "to choose changes nothing";
  key(Qt::Key_Return);
  EXPECT_EQ(session_->position(), 1U);
  EXPECT_EQ(session_->typed().back(), command);
}

TEST_F(WindowTest, TypingInTheConsoleTriggersNoShortcutsAndEnterRunsTheLine) {
  PromptLine* line = window_->shell().console()->line();
  line->setFocus();
  QTest::keyClicks(line, u"step 7"_s);
  EXPECT_EQ(session_->position(), 0U) << "no letter acted";
  QTest::keyClick(line, Qt::Key_Return);
  EXPECT_EQ(session_->position(), 7U);
  EXPECT_TRUE(window_->shell().console()->log()->toPlainText().contains(u"> step 7"_s));
  QTest::keyClick(line, Qt::Key_Up);
  EXPECT_EQ(line->text(), u"step 7"_s);
}

TEST_F(WindowTest, TabCompletesInTheConsole) {
  PromptLine* line = window_->shell().console()->line();
  line->setFocus();
  QTest::keyClicks(line, u"part"_s);
  QTest::keyClick(line, Qt::Key_Tab);
  EXPECT_EQ(line->text(), u"partition "_s);
}

TEST_F(WindowTest, F4OpensTheWhyPanelAndTheInspectorListsTheDecidingConditions) {
  session_->execute(u"until leader != none within 5s"_s);
  key(Qt::Key_F4);
  ASSERT_TRUE(window_->shell().why()->isVisible());
  window_->shell().raise_panel(u"inspector"_s);
  window_->shell().inspector()->setCurrentIndex(1);
  QCoreApplication::processEvents();
  QCoreApplication::processEvents();
  EXPECT_TRUE(window_->shell().inspector()->why_label()->text().contains(u"decided by"_s));
  EXPECT_GT(window_->shell().inspector()->guards()->count(), 0);
}

TEST_F(WindowTest, ClickingTheTimelineMovesToAnEarlierStepWithoutBranching) {
  session_->execute(u"step 100"_s);
  PicturePanel& timeline = *window_->shell().timeline()->landmarks();
  const QPoint at(timeline.viewport()->width() / 8, 40);
  QTest::mouseClick(timeline.viewport(), Qt::LeftButton, {}, at);
  EXPECT_LT(session_->position(), 100U);
  EXPECT_GT(session_->position(), 0U);
  EXPECT_EQ(session_->timeline().branches().size(), 1U);
}

TEST_F(WindowTest, SpaceStartsAndStopsPlayback) {
  key(Qt::Key_Space);
  EXPECT_TRUE(window_->player().is_playing());
  EXPECT_TRUE(QTest::qWaitFor([&] { return session_->position() > 3; }, 20'000));
  key(Qt::Key_Space);
  EXPECT_FALSE(window_->player().is_playing());
}

TEST_F(WindowTest, EveryLayoutShowsItsPanelsAndKeepsTheToolbarInPlace) {
  WindowShell& shell = window_->shell();
  const auto places = [&] {
    std::vector<QRect> out;
    for (const QWidget* part : std::initializer_list<QWidget*>{
             window_->tools().step(), window_->tools().request(), window_->tools().views()}) {
      EXPECT_TRUE(part->isVisible());
      out.emplace_back(part->mapTo(window_.get(), QPoint()), part->size());
    }
    return out;
  };
  const std::vector<QRect> before = places();
  for (const LayoutSpec& layout : layouts()) {
    if (!layout.is_in_switcher) continue;
    window_->show_view(view_of(layout));
    for (int i = 0; i < 4; ++i) QCoreApplication::processEvents();
    EXPECT_EQ(places(), before) << layout.name;
    EXPECT_TRUE(shell.timeline()->isVisible() && shell.console()->line()->isVisible());
    const Area root = shell.dock_area()->shown_root();
    for (const Area* stack : stacks_in(root)) {
      const bool is_strip =
          std::ranges::contains(shell.dock_area()->placement().strips, stack->front.toStdString());
      EXPECT_EQ(shell.panel(stack->front)->isVisible(), !is_strip) << layout.name;
    }
  }
}

TEST_F(WindowTest, ACommandAtAnEarlierStepStartsABranchAndCtrlZReturnsToTheOldOne) {
  session_->execute(u"step 9"_s);
  key(Qt::Key_F10, Qt::ControlModifier);
  session_->execute(u"crash n2"_s);
  EXPECT_EQ(session_->timeline().branches().size(), 2U);
  EXPECT_EQ(session_->timeline().branch(), 1U);
  EXPECT_TRUE(window_->shell().console()->log()->toPlainText().contains(u"Ctrl+Z returns"_s));
  key(Qt::Key_Z, Qt::ControlModifier);
  EXPECT_EQ(session_->timeline().branch(), 0U);
  EXPECT_EQ(session_->position(), 8U);
  EXPECT_EQ(session_->timeline().branches().size(), 2U) << "nothing is discarded";
}

TEST_F(WindowTest, ACoarseStepSpansSeveralPhasesAndStopsAtTheSamePlacesInBothDirections) {
  session_->execute(u"until leader != none within 5s"_s);
  session_->execute(u"put hello world1 &"_s);
  const std::size_t start = session_->position();
  window_->show_view(WindowView::Storage);
  EXPECT_EQ(session_->detail(), StepGranularity::Storage);
  window_->show_view(WindowView::Overview);
  EXPECT_EQ(session_->detail(), StepGranularity::Change);
  for (int i = 0; i < 5; ++i) key(Qt::Key_F10);
  const std::size_t there = session_->position();
  EXPECT_GT(there, start + 5);
  EXPECT_TRUE(session_->typed().back().startsWith(u"step "_s));
  for (int i = 0; i < 5; ++i) key(Qt::Key_F10, Qt::ControlModifier);
  EXPECT_LE(session_->position(), start + 1);
  for (int i = 0; i < 5; ++i) key(Qt::Key_F10);
  EXPECT_EQ(session_->position(), there) << "the same stops in both directions";
}

TEST_F(WindowTest, TheFaultsMenuCrashesTheMemberThatWouldTakeTheChosenStep) {
  session_->execute(u"until leader != none within 5s"_s);
  NextStepsModel* model = window_->shell().next_steps()->model();
  QModelIndex chosen;
  for (int g = 0; g < model->rowCount({}); ++g) {
    const QModelIndex row = model->index(g, NextStepsModel::What, {});
    const NextRow* next = model->row_at(row);
    if (next != nullptr && next->ref.member != 0) chosen = row;
  }
  ASSERT_TRUE(chosen.isValid());
  const std::uint32_t member = model->row_at(chosen)->ref.member;
  window_->shell().next_steps()->view()->setCurrentIndex(chosen);
  run_menu_item(u"Crash just before the selected step"_s);
  EXPECT_FALSE(session_->world().member(member).up());
}

TEST_F(WindowTest, ABreakpointIsListedWithItsHits) {
  session_->execute(u"break leader != none"_s);
  session_->execute(u"run 5s"_s);
  const auto& breakpoints = session_->breakpoints();
  ASSERT_EQ(breakpoints.size(), 1U);
  EXPECT_EQ(script::to_text(breakpoints[0].trigger), "leader != none");
  EXPECT_EQ(breakpoints[0].hits, 1U);
}

TEST_F(WindowTest, ChangingTheThemeRecolorsTheConsoleAndKeepsItsText) {
  session_->execute(u"step 3"_s);
  const QString text = window_->shell().console()->log()->toPlainText();
  const auto color = [this] {
    const QTextBlock first = window_->shell().console()->log()->document()->firstBlock();
    return first.begin().fragment().charFormat().foreground().color();
  };
  const QColor light = color();
  window_->set_theme(Theme(Theme::Mode::Dark));
  QCoreApplication::processEvents();
  EXPECT_EQ(window_->shell().console()->log()->toPlainText(), text);
  EXPECT_NE(color(), light);
  window_->set_theme(Theme());
}

TEST_F(WindowTest, RenderingALabWritesAsManyPngFilesAsItReports) {
  const QTemporaryDir folder;
  const RenderOrder order{.out = {},
                          .scenario = testing::lab_path("01-first-watch"),
                          .at = {},
                          .stop = {},
                          .panel = {},
                          .size = QSize(640, 400),
                          .select = {}};
  const auto count =
      render_parts(order, platform::OutputFolder::named(folder.path().toStdString()).value());
  ASSERT_TRUE(count);
  EXPECT_EQ(QDir(folder.path()).entryList({u"*.png"_s}).size(), static_cast<qsizetype>(*count));
  EXPECT_GE(*count, 10U);
}

TEST_F(WindowTest, RendersWindowAndEveryPanelInBothThemes) {
  for (const Theme::Mode mode : {Theme::Mode::Light, Theme::Mode::Dark}) {
    for (const QString& name : window_->shell().panel_names() + QStringList{QString()}) {
      RenderOrder order{.out = {},
                        .scenario = testing::lab_path("01-first-watch"),
                        .at = 200,
                        .stop = {},
                        .panel = name,
                        .size = QSize(640, 400),
                        .mode = mode,
                        .select = {}};
      if (name.isEmpty()) order.size = QSize(1280, 800);
      const auto image = render(order);
      ASSERT_TRUE(image) << image.error().detail;
      EXPECT_EQ(image->size(), order.size) << name.toStdString();
    }
  }
}

TEST_F(WindowTest, AnUnknownPanelIsAnErrorThatListsThePanels) {
  const auto image =
      render({.out = {}, .scenario = {}, .at = {}, .stop = {}, .panel = u"nope"_s, .select = {}});
  ASSERT_FALSE(image);
  EXPECT_NE(image.error().detail.find("raft-logs"), std::string::npos);
}

TEST_F(WindowTest, ALabIsFoundByNameAndNumber) {
  for (const QString& name : {u"lost-delete"_s, u"17"_s, u"17-lost-delete"_s}) {
    ASSERT_TRUE(session_->open_lab(name)) << name.toStdString();
    EXPECT_EQ(session_->lab().title, u"17-lost-delete"_s);
  }
  const auto none = session_->open_lab(u"lost-update"_s);
  ASSERT_FALSE(none);
  EXPECT_NE(none.error().detail.find("the labs are 01-first-watch"), std::string::npos);
  EXPECT_EQ(session_->lab().title, u"17-lost-delete"_s);
}

}  // namespace
}  // namespace orrery::gui
