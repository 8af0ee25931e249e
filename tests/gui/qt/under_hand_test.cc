// Tests that nothing moves away from under the mouse, no input is lost, and everything follows the theme.
#include <algorithm>

#include <QMenuBar>
#include <QMessageBox>
#include <QTemporaryDir>
#include <QWheelEvent>

#include "gui/qt/render.h"
#include "tests/gui/hands.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

using testing::ProgramApi;

class Explorer : public ProgramApi {
 public:
  Explorer() {
    window().show_view(WindowView::Story);
    settle();
  }

  QRect place_of(const QWidget* widget) {
    return {widget->mapTo(&window(), QPoint()), widget->size()};
  }

  QMessageBox* question() { return window().findChild<QMessageBox*>(); }

  void answer(const QString& words) {
    ASSERT_NE(question(), nullptr);
    for (QAbstractButton* one : question()->buttons()) {
      if (one->text().contains(words)) one->click();
    }
    settle();
  }
};

TEST(UnderTheHand, NothingMovesWhenSomethingIsChosenOrSaid) {
  Explorer hands;
  const PicturePanel* stage = hands.window().story().stage();
  const QRect before = hands.place_of(stage);
  const QRect step = hands.place_of(hands.window().tools().step());
  hands.click_on_stage({.kind = Ref::Kind::Member, .member = 1});
  EXPECT_EQ(hands.place_of(stage), before);
  hands.session().execute(u"crash n9"_s);
  ProgramApi::settle();
  ASSERT_TRUE(hands.window().notices().isVisible());
  EXPECT_EQ(hands.place_of(stage), before);
  EXPECT_EQ(hands.place_of(hands.window().tools().step()), step);
}

TEST(UnderTheHand, ExploringBeginsWithHowToWriteAKey) {
  Explorer hands;
  GettingStartedHints* free = hands.window().guide().free_play();
  ASSERT_TRUE(free->isVisible());
  hands.click(free->operations().buttons().front());
  EXPECT_TRUE(hands.window().draft().isVisible());
  EXPECT_TRUE(hands.window().draft().line()->text().startsWith(u"put hello"_s));
  hands.window().draft().reject();
}

TEST(UnderTheHand, WhatIsNotSavedIsAskedForAndCanBeHadBack) {
  Explorer hands;
  hands.window().ask_before_losing();
  hands.press(Qt::Key_N, Qt::ControlModifier);
  EXPECT_EQ(hands.question(), nullptr) << "nothing has been done yet";
  hands.session().execute(u"crash n2"_s);
  hands.press(Qt::Key_N, Qt::ControlModifier);
  ASSERT_NE(hands.question(), nullptr);
  EXPECT_FALSE(hands.world().member(2).up()) << "until it is answered";
  hands.answer(u"Don't save"_s);
  EXPECT_TRUE(hands.world().member(2).up());
  hands.press(Qt::Key_Z, Qt::ControlModifier);
  EXPECT_FALSE(hands.world().member(2).up());
}

TEST(UnderTheHand, ASavedRunIsAmongTheRecentOnes) {
  Explorer hands;
  const QTemporaryDir folder;
  const QString file = folder.filePath(u"mine.orrery"_s);
  hands.session().execute(u"crash n2"_s);
  EXPECT_TRUE(hands.session().has_unsaved());
  ASSERT_TRUE(hands.session().execute(u"save "_s + file));
  EXPECT_FALSE(hands.session().has_unsaved());
  const auto menus = hands.window().findChildren<QMenu*>();
  const auto recent = std::ranges::find(menus, u"Recent"_s, &QMenu::title);
  ASSERT_NE(recent, menus.end());
  Q_EMIT(*recent)->aboutToShow();
  EXPECT_TRUE((*recent)->actions().front()->text().contains(u"mine.orrery"_s));
}

TEST(UnderTheHand, MenusAndSearchFollowTheThemeAtOnce) {
  Explorer hands;
  for (const Theme::Mode mode : {Theme::Mode::Dark, Theme::Mode::Light}) {
    const Theme theme(mode, 150);
    hands.window().set_theme(theme);
    ProgramApi::settle();
    const QImage menus = hands.window().menuBar()->grab().toImage();
    EXPECT_EQ(menus.pixelColor(menus.width() - 4, 4), theme.color(Color::Card));
    const auto* line = hands.window().tools().search()->findChild<QLineEdit*>();
    EXPECT_EQ(line->palette().color(QPalette::Base), theme.color(Color::Page));
    EXPECT_EQ(line->palette().color(QPalette::Text), theme.color(Color::Text));
    EXPECT_EQ(hands.window().menuBar()->font().pixelSize(), theme.font(Face::Normal).pixelSize());
  }
  apply_theme(Theme());
}

void turn_wheel(QWidget* widget, int by) {
  const QPointF middle = widget->rect().center();
  QWheelEvent event(middle, widget->mapToGlobal(middle), QPoint(), QPoint(0, by), Qt::NoButton,
                    Qt::NoModifier, Qt::NoScrollPhase, false);
  QCoreApplication::sendEvent(widget, &event);
  ProgramApi::settle();
}

TEST(UnderTheHand, TheWheelLooksAtTheTimelineFromNearerAndFarther) {
  Explorer hands;
  hands.session().execute(u"until leader != none within 5s"_s);
  StoryPage& page = hands.window().story();
  turn_wheel(page.landmarks()->viewport(), 120);
  ASSERT_TRUE(page.traffic().isVisible());
  for (int i = 0; i < 9 && page.traffic().isVisible(); ++i) {
    turn_wheel(page.traffic().panel()->viewport(), -120);
  }
  EXPECT_FALSE(page.traffic().isVisible());
  EXPECT_TRUE(page.stage()->isVisible());
}

TEST(UnderTheHand, HelpOnWhatHasTheKeyboardIsWhole) {
  Explorer hands;
  for (const int scale : {100, 200}) {
    hands.window().set_theme(Theme(Theme::Mode::Light, scale));
    ProgramApi::settle();
    hands.window().story().stage()->setFocus();
    hands.press(Qt::Key_F1);
    ASSERT_TRUE(hands.window().tour().isVisible()) << scale;
    for (const QLabel* one : hands.window().tour().findChildren<QLabel*>()) {
      EXPECT_GE(one->height(), one->heightForWidth(one->width())) << one->text().toStdString();
    }
    hands.press(Qt::Key_Escape);
  }
  apply_theme(Theme());
}

TEST(UnderTheHand, TheIntervalTreeIsOnePressFromTheWatchers) {
  Explorer hands;
  StoryPage& page = hands.window().story();
  page.show_inside(u"watchers"_s);
  ProgramApi::settle();
  hands.click(page.inside()->related());
  EXPECT_EQ(page.inside()->shown(), u"interval-tree"_s);
}

TEST(UnderTheHand, BranchesStandSideBySideByOneKey) {
  Explorer hands;
  hands.session().execute(u"crash n2"_s);
  hands.session().execute(u"back"_s);
  hands.session().execute(u"crash n3"_s);
  hands.press(Qt::Key_F, Qt::ShiftModifier);
  EXPECT_TRUE(hands.window().story().fork().isVisible());
}

TEST(UnderTheHand, APartThatIsAskedForIsThePartThatIsShown) {
  testing::application();
  for (const std::size_t part : {1U, 2U, 4U}) {
    Session session;
    ASSERT_TRUE(session.open_lab(testing::lab_path("01-first-watch")));
    RenderOrder order;
    order.stop = part;
    play_scenario(session, order);
    EXPECT_EQ(session.lab().part() + 1, part);
    EXPECT_FALSE(session.lab().said.isEmpty());
  }
}

// Longer than what is looked at whenever the cursor moves.
TEST(UnderTheHand, ABrokenPromiseIsSaidAsSoonAsTheRunIsOpen) {
  testing::application();
  const QTemporaryDir folder;
  const QString file = folder.filePath(u"long.orrery"_s);
  Session made;
  ASSERT_TRUE(
      made.open(QStringLiteral(ORRERY_SOURCE_DIR "/tests/golden/museum/A1-lost-delete.crank")));
  while (made.continue_lab()) {
  }
  ASSERT_TRUE(made.execute(u"step 4000"_s));
  ASSERT_TRUE(made.execute(u"save "_s + file));
  Explorer hands;
  ASSERT_TRUE(hands.window().open(file));
  ProgramApi::settle();
  EXPECT_TRUE(hands.window().story().banner()->isVisible());
}

}  // namespace
}  // namespace orrery::gui
